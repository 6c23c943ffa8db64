broker:
  persistence:
    type: hostPath  # RMQ602
