broker:
  config:
    timerRocksDBEnable: true  # RMQ406
