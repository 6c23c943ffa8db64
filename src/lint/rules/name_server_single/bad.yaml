namesrv:
  replicas: 1  # RMQ201
