# Three brokers on three nodes. Each advertises its node's IP address, so clients need no DNS records for brokers.
# Each broker stores messages in a local directory, which pins it to that node.
mode: controller
version: 5.5.0
timezone: Asia/Shanghai

# Replace these with your nodes. `kubectl get nodes -o wide` shows their names and addresses.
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
    path: /var/lib/rocketmq
    size: 100Gi
