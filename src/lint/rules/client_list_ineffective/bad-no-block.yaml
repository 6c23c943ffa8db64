proxy: {enabled: true, service: NodePort, address: 192.0.2.1}
networkPolicy:
  enabled: true
  clients:  # RMQ713
  - namespace: shop
