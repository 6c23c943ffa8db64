broker:
  resources:
    limits:
      memory: 2560Mi  # RMQ307
