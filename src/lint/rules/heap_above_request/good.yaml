namesrv:
  jvm:
    heap: 4Gi
