version: 5.1.1  # RMQ019 RMQ607 RMQ708
mode: standalone
metrics:
  podMonitor:
    enabled: true
  alerts:
    enabled: true  # RMQ409
  dashboard:
    enabled: true  # RMQ409
acl:
  enabled: false
