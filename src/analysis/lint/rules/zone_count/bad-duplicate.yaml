zones: 3
namesrv:
  topologySpread:
  - maxSkew: 2  # RMQ339
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {app.kubernetes.io/component: namesrv}}
