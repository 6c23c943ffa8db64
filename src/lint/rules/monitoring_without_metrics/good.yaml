metrics:
  podMonitor:
    enabled: true
  alerts:
    enabled: true
