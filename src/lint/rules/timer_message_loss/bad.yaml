mode: standalone
version: 5.3.0  # RMQ607
