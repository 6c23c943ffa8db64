version: 5.5.0
acl:
  enabled: true
  adminSecret: rocketmq-admin
