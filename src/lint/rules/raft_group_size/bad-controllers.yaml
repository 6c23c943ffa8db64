controller:
  replicas: 2  # RMQ401
