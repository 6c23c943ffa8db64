agent:
  enabled: false  # RMQ417
