version: 4.9.7
broker:
  groupOverrides:
    0:
      peers:
      - n0-rocketmq-broker-0.rocketmq-broker-headless.default:40911
      - n1-rocketmq-broker-1.rocketmq-broker-headless.default:40911
      - n2-rocketmq-broker-2.rocketmq-broker-headless.default:40911
acl:
  enabled: false
