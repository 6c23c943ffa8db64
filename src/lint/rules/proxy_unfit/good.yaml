proxy:
  enabled: true
