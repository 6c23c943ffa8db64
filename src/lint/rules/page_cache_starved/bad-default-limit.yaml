broker:  # RMQ307
  jvm:
    heap: 1536Mi
