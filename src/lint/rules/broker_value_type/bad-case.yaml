broker:
  config:
    autoCreateTopicEnable: "TRUE"  # RMQ303
