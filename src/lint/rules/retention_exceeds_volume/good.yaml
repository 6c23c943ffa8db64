traffic: {perSecond: 1000, size: 1Ki}
broker:
  persistence:
    size: 460Gi
