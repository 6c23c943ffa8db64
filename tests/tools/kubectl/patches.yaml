# Patches for which `kubectl patch` and `patches:` in the values must agree. Read by xtask/src/conformance/patches.rs.
- {name: a label, kind: StatefulSet, object: mq-broker, part: strategic, patch: {metadata: {labels: {a: b}}}}
- {name: a field is taken away, kind: StatefulSet, object: mq-broker, part: strategic, patch: {spec: {minReadySeconds: null}}}
- name: a container by its name
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: broker, terminationMessagePolicy: FallbackToLogsOnError}]}}}}
- name: a second container
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: sidecar, image: "a:1"}]}}}}
- name: an init container where there is none
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {initContainers: [{name: first, image: "a:1"}]}}}}
- name: a variable by its name, and another
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: broker, env: [{name: TZ, value: Asia/Shanghai}, {name: A, value: b}]}]}}}}
- name: a variable is taken away
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: broker, env: [{name: TZ, $patch: delete}]}]}}}}
- name: a port by its number
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: broker, ports: [{containerPort: 10911, name: remoting}, {containerPort: 5005}]}]}}}}
- name: a mount by its path
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: broker, volumeMounts: [{mountPath: /tmp, name: tmp, readOnly: true}, {mountPath: /x, name: tmp}]}]}}}}
- name: a volume is replaced in part
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {volumes: [{name: tmp, emptyDir: {$patch: replace, medium: Memory}}]}}}}
- name: a volume is taken away, and one is put behind
  kind: StatefulSet
  object: mq-namesrv
  part: strategic
  patch:
    spec:
      template:
        spec:
          containers: [{name: namesrv, volumeMounts: [{mountPath: /tmp, $patch: delete}]}]
          volumes: [{name: tmp, $patch: delete}, {name: own, emptyDir: {}}]
- name: a list is replaced by a directive
  kind: Deployment
  object: mq-console
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: console, volumeMounts: [{$patch: replace}, {name: tmp, mountPath: /own}]}]}}}}
- name: arguments are replaced
  kind: Deployment
  object: mq-console
  part: strategic
  patch: {spec: {template: {spec: {containers: [{name: console, args: [a]}]}}}}
- name: tolerations are replaced
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {tolerations: [{key: a, operator: Exists}]}}}}
- name: spread constraints by their topology
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}}}}
- name: host aliases by their address
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]}}}}
- name: claim templates are replaced
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {volumeClaimTemplates: [{metadata: {name: store}, spec: {accessModes: [ReadWriteOnce]}}]}}
- name: affinity is a mapping
  kind: StatefulSet
  object: mq-broker
  part: strategic
  patch: {spec: {template: {spec: {affinity: {$patch: delete}}}}}
- {name: a port of a Service, kind: Service, object: mq-broker-headless, part: strategic, patch: {spec: {ports: [{port: 10911, appProtocol: tcp}, {port: 1, name: x}]}}}
- {name: a port of a Service is taken away, kind: Service, object: mq-broker-headless, part: strategic, patch: {spec: {ports: [{port: 40911, $patch: delete}]}}}
- {name: a selector is replaced, kind: PodDisruptionBudget, object: mq-broker, part: strategic, patch: {spec: {selector: {matchLabels: {a: b}}}}}
- {name: pull Secrets of an account, kind: ServiceAccount, object: mq, part: strategic, patch: {imagePullSecrets: [{name: a}]}}
- {name: an item without its key, kind: Service, object: mq-broker-headless, part: strategic, patch: {spec: {ports: [{name: x}]}}, refused: true}
- name: the order of new items among others
  kind: Service
  object: mq-broker-headless
  part: strategic
  patch: {spec: {ports: [{port: 2, name: b}, {port: 40911, name: consensus}, {port: 1, name: a}]}}
- {name: lists are replaced, kind: Service, object: mq-broker-headless, part: merge, patch: {spec: {ports: [{port: 1}]}, metadata: {labels: null}}}
- {name: nothing of nothing, kind: Service, object: mq-broker-headless, part: merge, patch: {spec: {sessionAffinityConfig: {clientIP: null}, sessionAffinity: null}}}
- name: operations in order
  kind: StatefulSet
  object: mq-broker
  part: json
  patch:
  - {op: test, path: /spec/replicas, value: 3}
  - {op: add, path: /spec/template/spec/containers/0/args/0, value: first}
  - {op: add, path: /spec/template/spec/containers/0/args/-, value: last}
  - {op: copy, from: /metadata/labels/app.kubernetes.io~1name, path: /metadata/labels/b}
  - {op: move, from: /metadata/labels/b, path: /metadata/labels/c}
  - {op: remove, path: /spec/template/spec/containers/0/ports/0}
  - {op: replace, path: /spec/minReadySeconds, value: 1}
- {name: a test that fails, kind: StatefulSet, object: mq-broker, part: json, patch: [{op: test, path: /spec/replicas, value: 4}], refused: true}
- {name: a path that is not there, kind: StatefulSet, object: mq-broker, part: json, patch: [{op: replace, path: /spec/x/y, value: 4}], refused: true}
- {name: a planted fault, kind: StatefulSet, object: mq-broker, part: merge, patch: {metadata: {labels: {a: b}}}, planted: true}
