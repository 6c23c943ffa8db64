version: 4.9.7
broker:
  groups: 2
  groupOverrides:
    1:
      brokerName: rocketmq-broker  # RMQ311
acl:
  enabled: false
