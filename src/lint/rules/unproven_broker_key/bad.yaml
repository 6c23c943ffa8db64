broker:
  config:
    duplicationEnable: true  # RMQ406
