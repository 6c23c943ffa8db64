version: 4.9.7
broker:
  config:
    fileReservedTime: 168
    flushDiskType: SYNC_FLUSH  # RMQ305
acl:
  enabled: false
