broker:
  config:
    messageDelayLevel: 1s,5s,10s  # RMQ344
  jvm:
    options:
    - -Xlog:gc  # RMQ344
