broker:
  port: 10914  # RMQ504
