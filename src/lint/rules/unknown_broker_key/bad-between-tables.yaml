version: 4.9.5  # RMQ019 RMQ708
broker:
  config:
    isolateLogs: true  # RMQ302
acl:
  enabled: false
