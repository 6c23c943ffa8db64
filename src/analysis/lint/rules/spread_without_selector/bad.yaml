broker:
  topologySpread:
  - maxSkew: 1  # RMQ340
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
