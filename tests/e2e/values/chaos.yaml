# The cluster of the chaos scenarios. Those that use ACL enable it.
proxy:
  enabled: true
  # The proxy's node never fails: the Go gRPC client keeps a dead connection until the kernel ends it, for 15 minutes.
  replicas: 1
  nodeSelector: {kubernetes.io/hostname: node4}
  tolerations: [{key: proxy, operator: Exists}]
broker:
  config:
    # A Java consumer counts its local retries during an outage, and can then ask for a delay level of up to 2 h.
    # With at most 30 s, a message that is still missing at the end is lost, and not merely late.
    messageDelayLevel: 1s 5s 10s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s 30s
console: {enabled: false}
acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules: [{topic: "*"}, {group: "*", allow: sub}]
