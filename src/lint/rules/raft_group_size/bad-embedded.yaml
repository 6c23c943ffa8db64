controller:
  placement: namesrv
namesrv:
  replicas: 4  # RMQ401
