console:
  service: NodePort  # RMQ701
