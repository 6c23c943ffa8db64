namesrv:
  persistence: {enabled: true}
broker:
  config:
    cleanFileForciblyEnable: true  # RMQ611
    enableLmq: true  # RMQ611
