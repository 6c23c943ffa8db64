mode: standalone
broker:
  config:
    messageStorePlugIn: org.apache.rocketmq.tieredstore.TieredMessageStore  # RMQ342
    tieredStoreFilePath: /archive  # RMQ342
