version: 4.9.7
metrics:
  podMonitor:
    enabled: true  # RMQ409
  dashboard:
    enabled: true  # RMQ409
acl:
  enabled: false
