broker:
  config:
    configBlackList: brokerConfigPath;fileReservedTime
    bindAddress: 0.0.0.0
