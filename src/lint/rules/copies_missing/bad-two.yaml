broker:
  replicas: 2  # RMQ404
