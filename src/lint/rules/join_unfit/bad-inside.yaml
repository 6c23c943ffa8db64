namesrv:
  join: [old-namesrv.example.com:9876]  # RMQ202
tls:
  enabled: true
  secret: rocketmq-tls
