console:
  resources:
    requests:
      cpu: 500  # RMQ313
