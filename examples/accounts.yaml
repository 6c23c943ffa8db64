# Your own ACL users and Secrets, and TLS. The values name every Secret, so no Job or Role is rendered.
mode: controller
version: 5.5.0

acl:
  adminSecret: rocketmq-admin
  users:
  - name: orders
    secret: orders-account
    rules:
    - topic: orders
    # Any consumer group.
    - group: "*"
      allow: sub

tls:
  enabled: true
  # A cert-manager issuer.
  issuer: company

topics:
- name: orders
- name: payments
# A wildcard rule declares no consumer group.
groups:
- name: orders-readers

proxy:
  enabled: true
  service: NodePort
  address: 192.168.1.176
