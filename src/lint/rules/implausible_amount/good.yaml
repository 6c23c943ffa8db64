console:
  resources:
    requests:
      cpu: 500m
      memory: 512Mi
