acl:
  enabled: true
  adminSecret: rocketmq-admin
  sync: update
  users: [{name: orders, secret: orders-account}]
