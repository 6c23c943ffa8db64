broker:
  topologySpread:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector:
      matchLabels: {app.kubernetes.io/instance: rocketmq, app.kubernetes.io/component: broker}
    matchLabelKeys: [rmq.dev/group]
