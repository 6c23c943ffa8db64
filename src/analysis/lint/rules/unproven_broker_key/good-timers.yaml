mode: standalone
broker:
  config:
    timerRocksDBEnable: true
