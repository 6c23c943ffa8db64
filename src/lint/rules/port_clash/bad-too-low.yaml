broker:
  port: 1  # RMQ504
