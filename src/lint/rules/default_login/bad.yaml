version: 4.9.7
broker:
  config:
    aclEnable: true  # RMQ707
acl:
  enabled: false
