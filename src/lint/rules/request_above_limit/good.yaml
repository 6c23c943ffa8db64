console:
  resources:
    requests:
      memory: 512Mi
    limits:
      memory: 1Gi
