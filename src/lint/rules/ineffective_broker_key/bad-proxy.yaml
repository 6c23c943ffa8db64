proxy: {enabled: true}
broker:
  config:
    autoCreateTopicEnable: true  # RMQ305
    messageDelayLevel: 1s 1m 1h  # RMQ305
