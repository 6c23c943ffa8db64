external:
  type: nodePort
  advertise: address  # RMQ501
nodes:
- {name: node1, address: 192.168.1.176}
- {name: node2, address: 192.168.1.177}
- {name: node3, address: 192.168.1.178}
- {name: node4, address: 192.168.1.179}
- {name: node5, address: 192.168.1.180}
broker:  # RMQ505
  replicas: 5
  portStep: 10
