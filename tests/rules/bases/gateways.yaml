acl: {enabled: true, adminSecret: rocketmq-admin}
console:
  gateway: {name: public, host: dashboard.example.com}
proxy:
  enabled: true
  autoscaling: {maxReplicas: 4}
  gateway: {name: public, host: mq.example.com}
