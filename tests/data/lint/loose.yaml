# ConfigMaps that somebody sends without the rest.
#! error RMQ414 | controllerDLegerSelfId=n3
#! error RMQ311 | brokerName = broker-a
#! error RMQ703 | - "*"
#! error RMQ706 | - accessKey: ops
#! error RMQ707 | - accessKey: RocketMQ
#! warning RMQ702 | plain_acl.yml: |
#! warning RMQ702 | ROCKETMQ_CONFIG_SECRETKEY: example-of-a-key
apiVersion: v1
kind: ConfigMap
metadata: {name: controller}
data:
  controller.conf: |
    controllerDLegerGroup=group1
    controllerDLegerPeers=n0-ctl-0.ctl:9878;n1-ctl-1.ctl:9878;n2-ctl-2.ctl:9878
    controllerDLegerSelfId=n3
---
apiVersion: v1
kind: ConfigMap
metadata: {name: brokers}
data:
  broker-a-s.properties: |
    brokerClusterName=prod
    brokerName=broker-a
    brokerId=1
    brokerRole=SLAVE
  broker-b-s.properties: |
    brokerClusterName=prod
    brokerName = broker-a
    brokerId=1
    brokerRole=SLAVE
---
apiVersion: v1
kind: ConfigMap
metadata: {name: accounts}
data:
  plain_acl.yml: |
    globalWhiteRemoteAddresses:
    - "*"
    accounts:
    - accessKey: ops
      secretKey: long-enough
    - accessKey: RocketMQ
      secretKey: 12345678
    - accessKey: orders-app
      secretKey: another-key
---
apiVersion: v1
kind: ConfigMap
metadata: {name: dashboard}
data:
  ROCKETMQ_CONFIG_SECRETKEY: example-of-a-key
