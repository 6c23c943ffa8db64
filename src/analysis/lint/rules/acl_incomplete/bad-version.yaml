version: 5.5.1  # RMQ712
acl:
  enabled: true
  adminSecret: rocketmq-admin
