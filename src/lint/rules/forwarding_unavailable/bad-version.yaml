version: 5.3.1  # RMQ405 RMQ019 RMQ607
broker:
  rollout:
    forward: true  # RMQ418
