version: 4.9.7
broker:
  replicas: 3
acl:
  enabled: false
