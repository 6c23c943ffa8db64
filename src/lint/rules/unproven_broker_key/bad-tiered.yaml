broker:
  deleteUnconsumed: true
  config:
    popConsumerKVServiceEnable: true  # RMQ406
    popConsumerKVServiceInit: true
  resources: {limits: {memory: 4Gi}}
