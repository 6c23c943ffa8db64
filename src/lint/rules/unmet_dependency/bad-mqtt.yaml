broker:
  deleteUnconsumed: true
  config:
    enableLmq: true  # RMQ342
