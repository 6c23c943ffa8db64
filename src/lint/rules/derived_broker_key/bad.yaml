broker:
  config:
    listenPort: 10921  # RMQ304
