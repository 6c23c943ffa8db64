agent:
  enabled: false  # RMQ417
broker:
  rollout:
    forward: true  # RMQ418
