acl:
  enabled: true  # RMQ712
  adminSecret: rocketmq-admin
  enforce: false
