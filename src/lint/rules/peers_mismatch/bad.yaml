version: 4.9.7
broker:
  groupOverrides:
    0:
      peers:  # RMQ402
      - n0-old-0.old.mq:40911
      - n1-old-1.old.mq:40911
acl:
  enabled: false
