mode: standalone
version: 5.3.3
tls:
  enabled: true  # RMQ412
  secret: rocketmq-tls
