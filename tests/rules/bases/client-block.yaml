networkPolicy:
  enabled: true
  clients:
  - cidr: 203.0.113.0/24
