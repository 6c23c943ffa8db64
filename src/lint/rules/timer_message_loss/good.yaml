mode: standalone
version: 5.3.0
broker:
  config:
    timerWheelEnable: false
