broker:
  configUnchecked:
    brokerIP1: 192.168.1.176  # RMQ304
