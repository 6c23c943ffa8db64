broker:
  deleteUnconsumed: true
  config:
    fileReservedTime: 7d  # RMQ303
