controller:
  replicas: 1  # RMQ401
