version: 4.9.7
broker:
  replicas: 4  # RMQ401
acl:
  enabled: false
