broker:
  config:
    configBlackList: brokerConfigPath;fileReservedTime
    bindAddress: 0.0.0.0
agent:
  inImage: true
image:
  repository: registry.example/rocketmq
