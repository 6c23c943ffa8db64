external:
  type: nodePort
nodes:
- {name: node1, address: 192.168.1.176}
- {name: node2, address: 192.168.1.177}
- {name: node3, address: 192.168.1.178}
broker:
  portStep: 2  # RMQ504
  persistence:
    type: local
