version: 4.9.3  # RMQ708
acl:
  enabled: false
