# A replicated cluster with ACL. tests/e2e/released/acl*.yaml were rendered from these values and small.yaml.
proxy: {enabled: true, replicas: 1}
console: {enabled: false}
topics: [{name: orders}, {name: payments}]
acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules: [{topic: orders}, {topic: payments}, {group: "*", allow: sub}]
