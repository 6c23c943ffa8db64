acl:
  enabled: true
  adminSecret: rocketmq-admin
