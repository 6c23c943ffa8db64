version: 5.5.0
tls:
  enabled: true
  secret: rocketmq-tls
