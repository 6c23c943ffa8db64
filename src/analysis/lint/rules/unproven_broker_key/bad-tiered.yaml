broker:
  config:
    popConsumerKVServiceEnable: true  # RMQ406
