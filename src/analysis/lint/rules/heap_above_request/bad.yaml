namesrv:
  jvm:
    heap: 4Gi  # RMQ341
