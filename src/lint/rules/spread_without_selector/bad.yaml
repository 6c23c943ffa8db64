broker:
  topologySpread:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone  # RMQ340
    whenUnsatisfiable: DoNotSchedule
