version: 4.9.7
broker:
  config:
    fileReservedTime: 168
acl:
  enabled: false
