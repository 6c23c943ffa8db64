external:
  type: loadBalancer
  domain: mq.example.com
  loadBalancer:
    sourceRanges: [10.0.0.0/8]
