# One more label in the selector of the brokers' StatefulSet. Use it with --orphan.
patches:
- target: {kind: StatefulSet, component: broker}
  strategic:
    spec:
      selector: {matchLabels: {team: shop}}
      template: {metadata: {labels: {team: shop}}}
