broker:
  jvm:
    direct: 512Mi
  resources:
    requests:  # RMQ308
      cpu: 250m
    limits:
      memory: 1900Mi  # RMQ307
