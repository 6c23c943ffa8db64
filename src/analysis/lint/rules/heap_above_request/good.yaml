namesrv:
  jvm:
    heap: 4Gi
  resources:
    requests: {memory: 5Gi}
