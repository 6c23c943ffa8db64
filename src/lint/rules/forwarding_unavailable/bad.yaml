mode: standalone
broker:
  rollout:
    forward: true  # RMQ418
