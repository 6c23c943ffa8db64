traffic: {perSecond: 1000}  # RMQ608
broker:
  deleteUnconsumed: true
  config: {cleanFileForciblyEnable: false}
