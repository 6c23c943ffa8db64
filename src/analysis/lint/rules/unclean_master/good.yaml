controller:
  config:
    enableElectUncleanMaster: false
