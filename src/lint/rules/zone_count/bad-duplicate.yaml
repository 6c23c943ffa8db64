zones: 3
namesrv:
  topologySpread:
  - maxSkew: 2
    topologyKey: topology.kubernetes.io/zone  # RMQ339
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {app.kubernetes.io/component: namesrv}}
