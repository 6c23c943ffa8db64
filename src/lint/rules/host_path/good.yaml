nodes:
- name: node1
- name: node2
- name: node3
broker:
  persistence:
    type: local
