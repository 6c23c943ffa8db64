external:
  type: loadBalancer
  advertise: name  # RMQ502
  domain: mq.example.com
