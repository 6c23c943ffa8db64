nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178
external:
  type: nodePort
namesrv:
  nodePort: 30001
broker:
  port: 30013
  persistence:
    type: local
