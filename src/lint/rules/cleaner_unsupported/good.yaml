broker:
  deleteUnconsumed: true
  config:
    cleanFileForciblyEnable: true
