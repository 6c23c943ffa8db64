broker:
  config:
    maxDelayTimeMills: 1209600000  # RMQ302
  configUnchecked:
    enableTopicMessageTypeCheck: false  # RMQ302
namesrv:
  config:
    electMasterMaxRetryCount: 5  # RMQ302
controller:
  config:
    electMasterMaxRetryCont: 5  # RMQ302
proxy:
  enabled: true
  config:
    flushDiskType: SYNC_FLUSH  # RMQ302
