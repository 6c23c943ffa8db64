proxy: {enabled: true}
networkPolicy:
  enabled: true
  clients:
  - podLabels: {app: checkout}
