acl:
  enabled: true
  adminSecret: rocketmq-admin
proxy:
  enabled: true
  service: NodePort
  address: 192.0.2.1
