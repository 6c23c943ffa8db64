nodes:
- name: node1
- name: node2
- name: node1  # RMQ312
broker:
  persistence:
    type: local
