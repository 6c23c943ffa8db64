broker:
  config:
    deleteFileBatchMax: 10  # RMQ609
