namesrv:
  join: [old-namesrv.example.com:9876]
external:
  type: nodePort
broker:
  persistence:
    type: local
nodes:
- {name: node1, address: 192.168.1.176}
- {name: node2, address: 192.168.1.177}
- {name: node3, address: 192.168.1.178}
