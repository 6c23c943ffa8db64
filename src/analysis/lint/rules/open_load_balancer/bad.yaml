external:
  type: loadBalancer  # RMQ710
  domain: mq.example.com
