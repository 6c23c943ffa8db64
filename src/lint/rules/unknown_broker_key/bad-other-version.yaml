version: 4.9.7
broker:
  config:
    timerWheelEnable: true  # RMQ302
acl:
  enabled: false
