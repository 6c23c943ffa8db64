controller:
  config:
    enableElectUncleanMaster: true  # RMQ413
