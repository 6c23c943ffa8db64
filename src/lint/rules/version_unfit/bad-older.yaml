version: 5.1.4  # RMQ405 RMQ607
mode: replicated
acl:
  enabled: false
