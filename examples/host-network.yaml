# Brokers on the host network: clients connect to them directly, without a Service.
# Each broker uses its node's IP address, and stores messages on that node.
mode: controller
version: 5.5.0

nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178

external:
  type: hostNetwork

broker:
  persistence:
    type: local
