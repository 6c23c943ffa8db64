namesrv:
  join:
  - old-namesrv.example.com:9876
  - old-namesrv.example.com:9876  # RMQ202
  - rocketmq-namesrv-0.rocketmq-namesrv-headless:9876  # RMQ202
  - 192.168.1.176:30001  # RMQ202
external:
  type: nodePort
broker:
  persistence:
    type: local
nodes:
- {name: node1, address: 192.168.1.176}
- {name: node2, address: 192.168.1.177}
- {name: node3, address: 192.168.1.178}
