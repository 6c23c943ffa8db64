broker:
  config:
    deleteWhen: 4am  # RMQ303
    fileReservedTime: 0  # RMQ303
