agent:
  enabled: false  # RMQ417
acl:
  enabled: false
