logs:
  sizeLimit: 32Mi  # RMQ603
