zones: 5  # RMQ339
