# Two groups on three nodes, open to clients outside, with every part switched on.
mode: dledger
version: 4.9.7
acl:
  enabled: false
nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178
external:
  type: nodePort
  advertise: name
  domain: mq.example.com
broker:
  groups: 2
  persistence:
    type: local
console:
  service: NodePort
  auth:
    existingSecret: console-users
    plaintext: true
metrics:
  exporter:
    image: example.com/exporter:1.0.0
