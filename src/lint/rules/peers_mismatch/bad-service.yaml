version: 4.9.7
external:
  type: nodePort
nodes:
- {name: node1, address: 192.168.1.176}
- {name: node2, address: 192.168.1.177}
- {name: node3, address: 192.168.1.178}
broker:
  persistence:
    type: local
  groupOverrides:
    0:
      peers:  # RMQ402
      - n0-rocketmq-broker-0:40911
      - n1-rocketmq-broker-1:40911
      - n2-rocketmq-broker-2:40911
acl:
  enabled: false
