# The cluster of the chaos scenarios. Those that use ACL enable it.
proxy:
  enabled: true
  # The proxy's node never fails: the Go gRPC client keeps a dead connection until the kernel ends it, for 15 minutes.
  replicas: 1
  nodeSelector: {kubernetes.io/hostname: node4}
  tolerations: [{key: proxy, operator: Exists}]
console: {enabled: false}
acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules: [{topic: "*"}, {group: "*", allow: sub}]
