broker:
  jvm:
    heap: 4Gi
  resources:
    limits:
      memory: 8Gi
