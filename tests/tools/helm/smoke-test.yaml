# Everything that the test of charts/rocketmq reads, set: it must become what `rmq render --only smoke-test` prints.
version: 4.9.8
acl: {enabled: false}
clusterName: Orders
timezone: Asia/Shanghai
nodes:
- {name: node2, address: 192.168.1.177}
- {name: node1, address: 192.168.1.176}
- {name: node3, address: 192.168.1.178}
image:
  registry: registry.internal:5000/mirror
  repository: docker.io/example/rocketmq
  tag: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  home: /opt/rocketmq
  pullPolicy: Always
  pullSecrets: [registry-login, other-login]
namesrv:
  replicas: 2
  port: 9877
broker:
  groups: 2
  replicas: 3
  config:
    mappedFileSizeCommitLog: 1073741824
    brokerPermission: 6
external: {type: nodePort, advertise: name, domain: mq.example.com}
dns: {clusterDomain: cluster.example}
commonLabels: {example.com/team: all, example.com/cost: mq}
commonAnnotations: {example.com/a: all, example.com/owner: mq}
podAnnotations: {example.com/c: all, sidecar.istio.io/nativeSidecar: "false"}
nodeSelector: {pool: mq, disk: ssd}
tolerations:
- {key: all, operator: Exists}
priorityClassName: messaging
smokeTest:
  timeout: 3600
  labels: {example.com/team: "on"}
  annotations: {example.com/a: "1e3", example.com/b: "a: b #c"}
  podAnnotations: {example.com/c: "yes"}
  nodeSelector: {kubernetes.io/os: linux, disk: null}
  tolerations:
  - {key: dedicated, operator: Equal, value: mq, effect: NoSchedule}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/arch, operator: In, values: [amd64]}
  topologySpread:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {matchLabels: {app.kubernetes.io/component: smoke-test}}
  serviceAccount: tester
  extraEnv:
  - {name: HTTP_PROXY, value: "http://proxy.example:3128"}
  - name: NODE
    valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
  extraVolumes:
  - {name: certs, secret: {secretName: certs, defaultMode: 292}}
  extraVolumeMounts:
  - {name: certs, mountPath: /certs, readOnly: true}
  initContainers:
  - {name: wait, image: busybox:1.36, command: [sh, -c, "sleep 1\n"]}
  sidecars:
  - {name: agent, image: busybox:1.36, args: ["100"]}
  resources:
    requests: {cpu: 0.25, ephemeral-storage: 268435456}
    # The memory limit replaces the default request.
    limits: {cpu: 1, memory: 512Mi, ephemeral-storage: null}
