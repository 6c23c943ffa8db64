mode: standalone
broker:
  config:
    messageStorePlugIn: org.apache.rocketmq.tieredstore.TieredMessageStore
    tieredBackendServiceProvider: org.apache.rocketmq.tieredstore.provider.posix.PosixFileSegment  # RMQ342
