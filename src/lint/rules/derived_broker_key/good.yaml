broker:
  port: 10921
