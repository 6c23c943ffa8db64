version: 4.9.7
broker:
  port: 40913  # RMQ504
acl:
  enabled: false
