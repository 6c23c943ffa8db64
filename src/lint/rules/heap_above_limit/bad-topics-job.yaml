topics:
- name: orders
topicsJob:
  resources:
    limits:
      memory: 32Mi  # RMQ306
