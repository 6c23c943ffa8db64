logs:
  sizeLimit: 64Mi
