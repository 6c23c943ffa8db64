broker:
  config:
    configBlackList: brokerConfigPath;minInSyncReplicas  # RMQ416
    bindAddress: 127.0.0.1  # RMQ416
    storePathEpochFile: /home/rocketmq/store/epochs  # RMQ416
agent:
  inImage: true  # RMQ416
