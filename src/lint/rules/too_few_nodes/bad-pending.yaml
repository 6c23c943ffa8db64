nodes:  # RMQ310
- name: node1
- name: node2
