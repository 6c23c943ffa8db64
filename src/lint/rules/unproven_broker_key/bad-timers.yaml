broker:
  deleteUnconsumed: true
  config:
    timerRocksDBEnable: true  # RMQ406
  resources: {limits: {memory: 6Gi}}
