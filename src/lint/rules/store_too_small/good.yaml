mode: standalone
broker:
  persistence:
    size: 3Gi
