external:
  type: loadBalancer
  advertise: name  # RMQ502
  domain: mq.example.com
  loadBalancer:
    sourceRanges: [10.0.0.0/8]
