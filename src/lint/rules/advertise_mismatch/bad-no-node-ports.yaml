external:
  advertise: address  # RMQ502
