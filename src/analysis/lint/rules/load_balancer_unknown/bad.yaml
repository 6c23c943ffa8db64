external:
  type: loadBalancer  # RMQ508
