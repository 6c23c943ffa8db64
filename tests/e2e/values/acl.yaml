# The smallest cluster with ACL on a broker and a proxy. Each user has only the rules that docs/accounts.md asks for.
mode: standalone
nodes: [{name: node1, address: 192.168.1.176}]
external: {type: nodePort}
namesrv: {replicas: 1}
proxy: {enabled: true, replicas: 1, service: NodePort}
console: {enabled: false}
broker:
  config: {transactionCheckInterval: 3000}
topics:
- {name: orders}
- {name: payments}
- {name: ordered}
- {name: delayed, type: delay}
- {name: timer, type: delay}
- {name: transactional, type: transaction}
- {name: retried}
- {name: lite-pull}
- {name: request}
# The other team's group. The topic sync also creates the groups that a rule names.
groups:
- {name: billing}
acl:
  adminSecret: rocketmq-admin
  users:
  - {name: no-rules, secret: orders-account}
  - name: with-rules
    secret: orders-account
    rules: [{topic: orders}, {group: readers, allow: sub}]
  # Each run of a sample client has its own consumer group.
  - name: orders
    secret: orders-account
    rules: [{topic: orders}, {group: "*", allow: sub}]
  - name: mixture
    secret: orders-account
    rules:
    - {topic: DefaultCluster_REPLY_TOPIC, allow: pub}
    - {topic: ordered}
    - {group: mixture-ordered, allow: sub}
    - {topic: delayed}
    - {group: mixture-delayed, allow: sub}
    - {topic: timer}
    - {group: mixture-timer, allow: sub}
    - {topic: transactional}
    - {group: mixture-transactional, allow: sub}
    - {topic: retried}
    - {group: mixture-retried, allow: sub}
    - {topic: lite-pull}
    - {group: mixture-lite-pull, allow: sub}
    - {topic: request}
    - {group: mixture-request, allow: sub}
