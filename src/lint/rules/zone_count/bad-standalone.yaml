mode: standalone
zones: 3  # RMQ339
