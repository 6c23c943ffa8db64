version: 5.3.3
broker:
  rollout:
    forward: true  # RMQ418
