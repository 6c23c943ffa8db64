namesrv:
  jvm:
    heap: 4Gi  # RMQ341
  resources:
    requests: {memory: 256Mi}
