console:
  resources:
    requests:
      memory: 1Gi  # RMQ308
    limits:
      memory: 512Mi
