version: 4.9.7
broker:
  groupOverrides:
    "0":
      peers:  # RMQ402
      - n0-a:40910
      - n1-b:40911
      - n2-c:40912
acl:
  enabled: false
