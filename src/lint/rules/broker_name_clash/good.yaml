version: 4.9.7
broker:
  groups: 2
  groupOverrides:
    1:
      brokerName: broker-b
acl:
  enabled: false
