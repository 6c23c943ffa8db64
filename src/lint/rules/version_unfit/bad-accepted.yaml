version: 5.3.3  # RMQ405
acceptKnownDataLoss: true
