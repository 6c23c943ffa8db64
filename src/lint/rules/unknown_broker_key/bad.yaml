version: 4.9.7
broker:
  config:
    isolateLogs: true  # RMQ302
acl:
  enabled: false
