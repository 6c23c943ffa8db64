# Three controllers without anti-affinity. With it, they would keep two more off the three test nodes.
patches:
- target: {kind: StatefulSet, component: controller}
  json: [{op: remove, path: /spec/template/spec/affinity}]
