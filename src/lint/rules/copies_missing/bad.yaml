broker:
  replicas: 1  # RMQ404
