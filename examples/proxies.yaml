# One endpoint for all clients: two proxies, reachable through any node. gRPC clients require a proxy.
# External clients need no direct access to the brokers.
mode: controller
version: 5.5.0

proxy:
  enabled: true
  service: NodePort
  # A node's IP address, or a DNS name that resolves to several nodes.
  address: 192.168.1.176

# Topics and consumer groups to create at installation. gRPC clients can send only messages that match the topic's type.
topics:
- name: orders
- name: order-steps
  type: fifo
groups:
- name: order-workers
  ordered: true
