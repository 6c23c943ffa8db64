metrics:
  alerts:
    enabled: true  # RMQ409
