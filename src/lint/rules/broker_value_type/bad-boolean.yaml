broker:
  config:
    autoCreateTopicEnable: flase  # RMQ303
