broker:
  resources:
    limits:
      memory: 3Gi
