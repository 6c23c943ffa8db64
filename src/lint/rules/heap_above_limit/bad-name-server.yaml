namesrv:
  jvm:
    heap: 1Gi  # RMQ306
  resources:
    limits:
      memory: 1Gi
