traffic: {perSecond: 1000}  # RMQ608
broker:
  deleteUnconsumed: true
  config: {mappedFileSizeCommitLog: 1048576, maxMessageSize: 65536}
  persistence: {size: 460Gi}
