broker:
  jvm:
    heap: 4Gi
  resources:
    requests:
      memory: 6Gi
    limits:
      memory: 8Gi
