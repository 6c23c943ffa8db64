version: 4.9.7
nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178
external:
  type: nodePort
broker:
  replicas: 1  # RMQ401
  portStep: 1
  groupPortStride: 2  # RMQ505
  persistence:
    type: local
acl:
  enabled: false
