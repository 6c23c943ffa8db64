broker:
  config:
    fileReservedTime: 168
