mode: dledger
version: 5.5.0  # RMQ301
acceptKnownDataLoss: true
acl:
  enabled: false
