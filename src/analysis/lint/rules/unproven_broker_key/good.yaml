broker:
  config:
    duplicationEnable: false
