# The Go remoting client has no TLS, so servers accept both. Brokers and the Java clients use TLS.
tls: {enabled: true, secret: rocketmq-tls, mode: preferred, verify: true}
acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules: [{topic: "*"}, {group: "*", allow: sub}]
