nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178
external:
  type: nodePort
  nodePortRange: 28000-32767  # RMQ506
namesrv:
  nodePort: 29876
broker:
  persistence:
    type: local
