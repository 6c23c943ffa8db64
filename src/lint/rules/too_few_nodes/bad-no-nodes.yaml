external:  # RMQ501
  type: nodePort  # RMQ310
