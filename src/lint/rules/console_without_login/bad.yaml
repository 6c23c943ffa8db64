console:
  service: NodePort  # RMQ701
acl:
  enabled: false
