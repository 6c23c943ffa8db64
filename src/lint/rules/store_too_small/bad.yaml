mode: standalone
broker:
  persistence:
    size: 1Gi  # RMQ604
