# Five controllers, without anti-affinity: they must share the three test nodes.
controller: {replicas: 5}
patches:
- target: {kind: StatefulSet, component: controller}
  json: [{op: remove, path: /spec/template/spec/affinity}]
