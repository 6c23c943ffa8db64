broker:
  config:
    enableLmq: true  # RMQ342
