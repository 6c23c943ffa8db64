broker:
  antiAffinity: required
