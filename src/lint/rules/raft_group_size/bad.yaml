version: 4.9.7
broker:
  replicas: 2  # RMQ401
acl:
  enabled: false
