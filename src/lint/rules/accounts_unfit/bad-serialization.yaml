acl:
  enabled: true  # RMQ408
  adminSecret: rocketmq-admin
broker:
  jvm:
    options: [-Drocketmq.serialize.type=ROCKETMQ]
