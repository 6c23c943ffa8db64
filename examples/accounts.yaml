# ACL and TLS: each client authenticates as an ACL user, limited by its rules. Passwords and the private key are in Secrets.
# Replication and elections use neither ACL nor TLS, so NetworkPolicies restrict access to their ports.
mode: controller
version: 5.5.0

acl:
  enabled: true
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

networkPolicy:
  enabled: true

proxy:
  enabled: true
  service: NodePort
  address: 192.168.1.176
