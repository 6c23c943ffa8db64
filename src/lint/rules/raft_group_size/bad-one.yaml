version: 4.9.7
broker:
  replicas: 1  # RMQ401
acl:
  enabled: false
