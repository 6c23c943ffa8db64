broker:
  deleteUnconsumed: true
  config:
    deleteFileBatchMax: 10  # RMQ609
