zones: 2  # RMQ339
