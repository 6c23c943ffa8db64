external:
  type: loadBalancer  # RMQ508
  loadBalancer:
    sourceRanges: [10.0.0.0/8]
