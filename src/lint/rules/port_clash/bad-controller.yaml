controller:
  placement: namesrv
namesrv:
  port: 9878  # RMQ504
