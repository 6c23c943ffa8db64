external:
  type: loadBalancer
  domain: mq.example.com
