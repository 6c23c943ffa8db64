version: 4.9.7
broker:
  groups: 2
  groupOverrides:
    0:
      brokerName: rocketmq-broker-g1  # RMQ311
acl:
  enabled: false
