mode: dledger  # RMQ609
broker: {deleteUnconsumed: true}
acl:
  enabled: false
