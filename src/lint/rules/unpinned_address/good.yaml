nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178
external:
  type: nodePort
  advertise: address
broker:
  persistence:
    type: local
