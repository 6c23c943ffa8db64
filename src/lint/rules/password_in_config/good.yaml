acl:
  enabled: true
  adminSecret: rocketmq-admin
broker:
  configSecret: rocketmq-audit
  config:
    authorizationWhitelist: "10"
