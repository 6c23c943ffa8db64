metrics:
  enabled: false
  podMonitor:
    enabled: true  # RMQ409
  alerts:
    enabled: true  # RMQ409
