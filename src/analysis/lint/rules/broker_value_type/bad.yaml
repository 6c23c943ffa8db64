broker:
  config:
    fileReservedTime: 7d  # RMQ303
