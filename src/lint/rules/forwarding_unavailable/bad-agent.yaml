agent:
  enabled: false  # RMQ417
broker:
  rollout:
    forward: true  # RMQ418
acl:
  enabled: false
