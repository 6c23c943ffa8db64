version: 4.9.7
broker:
  config:
    defaultTopicQueueNum: 8  # RMQ302
acl:
  enabled: false
