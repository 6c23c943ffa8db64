mode: standalone
broker:
  replicas: 3  # RMQ403
