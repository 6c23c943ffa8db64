# The cluster of the chaos scenarios. Those that use ACL enable it.
proxy: {enabled: true}
console: {enabled: false}
acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules: [{topic: "*"}, {group: "*", allow: sub}]
