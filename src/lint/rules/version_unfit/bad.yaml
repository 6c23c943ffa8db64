version: 5.4.0  # RMQ405
