acl: {enabled: true, adminSecret: rocketmq-admin}
proxy:
  enabled: true
  ingress:
    host: mq.example.com
    className: nginx
