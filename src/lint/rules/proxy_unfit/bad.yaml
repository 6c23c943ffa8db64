proxy:
  enabled: true
broker:
  config:
    timerWheelEnable: false  # RMQ407
