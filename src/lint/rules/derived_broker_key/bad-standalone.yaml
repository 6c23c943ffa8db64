mode: standalone
broker:
  config:
    brokerRole: SLAVE  # RMQ304
