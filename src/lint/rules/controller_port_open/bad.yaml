nodes:
- {name: node1, address: 192.0.2.1}
- {name: node2, address: 192.0.2.2}
- {name: node3, address: 192.0.2.3}
broker:
  persistence:
    type: local
networkPolicy:
  enabled: true
external:
  type: hostNetwork  # RMQ709
