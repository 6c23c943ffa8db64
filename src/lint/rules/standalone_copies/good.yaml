mode: standalone
broker:
  groups: 3
