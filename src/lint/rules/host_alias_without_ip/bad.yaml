nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: node3.example.com  # RMQ507
external:
  type: nodePort
  advertise: name
  domain: mq.example.com
broker:
  persistence:
    type: local
