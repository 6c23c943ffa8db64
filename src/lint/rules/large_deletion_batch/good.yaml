mode: dledger
broker:
  persistence:
    size: 100Gi
  deleteUnconsumed: true
acl:
  enabled: false
