proxy:
  enabled: true
metrics:
  port: 8081  # RMQ504
