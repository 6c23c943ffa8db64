mode: replicated
version: 4.9.7  # RMQ405
acl:
  enabled: false
