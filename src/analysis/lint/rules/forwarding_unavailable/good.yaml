broker:
  rollout:
    forward: true
