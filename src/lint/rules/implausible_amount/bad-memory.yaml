console:
  resources:
    limits:
      memory: 512  # RMQ313
