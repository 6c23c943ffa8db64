agent:
  # rmq:ignore RMQ417 our platform allows no Java agents
  enabled: false
broker:
  rollout:
    forward: true  # RMQ418
