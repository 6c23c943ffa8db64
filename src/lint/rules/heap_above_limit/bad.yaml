broker:
  jvm:
    heap: 4Gi  # RMQ306
