version: 4.9.7
broker:
  replicas: 2  # RMQ401
