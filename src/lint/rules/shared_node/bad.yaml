broker:
  antiAffinity: preferred  # RMQ309
