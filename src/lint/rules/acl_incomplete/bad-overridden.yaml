acl:
  enabled: true
  adminSecret: rocketmq-admin
broker:
  config:
    authorizationEnabled: false  # RMQ712
