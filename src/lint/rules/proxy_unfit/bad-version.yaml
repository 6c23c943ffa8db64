version: 4.9.7  # RMQ407
proxy:
  enabled: true
acl:
  enabled: false
