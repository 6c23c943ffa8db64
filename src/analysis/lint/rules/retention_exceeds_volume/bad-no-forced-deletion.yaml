traffic: {perSecond: 1000}  # RMQ608
broker:
  config: {cleanFileForciblyEnable: false}
