acceptKnownDataLoss: true
broker:
  persistence:
    type: emptyDir  # RMQ601
