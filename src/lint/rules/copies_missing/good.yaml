broker:
  replicas: 2
  acknowledge: oneCopy
