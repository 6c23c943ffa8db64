nodes:
- {name: node1, address: 192.0.2.1}
- {name: node2, address: 192.0.2.2}
- {name: node3, address: 192.0.2.3}
broker:
  persistence:
    type: local
external:
  type: nodePort
networkPolicy:
  enabled: true
  clients:  # RMQ713
  - cidr: 192.0.2.0/24
