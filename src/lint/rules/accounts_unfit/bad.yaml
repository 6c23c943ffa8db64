mode: dledger
version: 4.9.7
acl:
  enabled: true  # RMQ408
  adminSecret: rocketmq-admin
