# Valid Kubernetes fragments for the scenario `fragments`, which makes one mistake in them at a time.
# Each item is a part of the `broker` section.
- tolerations:
  - {key: example.com/dedicated, operator: Equal, value: mq, effect: NoSchedule}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
- affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: disk, operator: In, values: [ssd]}, {key: cores, operator: Gt, values: ["4"]}]
          matchFields: [{key: metadata.name, operator: NotIn, values: [node9]}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 10, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}
- affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: example.com/rack, namespaces: [shop], labelSelector: {matchLabels: {app: cache}}, matchLabelKeys: [tier]}
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm: {topologyKey: rack, labelSelector: {matchExpressions: [{key: app, operator: In, values: [db]}]}}
- topologySpread:
  - {maxSkew: 1, minDomains: 2, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {a: b}}}
  - {maxSkew: 2, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}
- extraEnv:
  - {name: REGION, value: eu}
  - {name: NODE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}}
  - {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}}
  - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
  - {name: TOKEN, valueFrom: {secretKeyRef: {name: tokens, key: token.txt}}}
  - {name: LEVEL, valueFrom: {configMapKeyRef: {name: levels, key: level}}}
- extraVolumes:
  - {name: files, configMap: {name: files, defaultMode: 420, items: [{key: a, path: a.txt, mode: 256}]}}
  - {name: keys, secret: {secretName: keys}}
  - {name: cache, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  - {name: archive, persistentVolumeClaim: {claimName: archive}}
  extraVolumeMounts:
  - {name: files, mountPath: /files, subPath: a.txt, readOnly: true, recursiveReadOnly: IfPossible}
  - {name: archive, mountPath: /archive, subPathExpr: $(POD_NAME), mountPropagation: HostToContainer}
- extraVolumes:
  - {name: node, hostPath: {path: /var/log, type: Directory}}
  - {name: share, nfs: {server: nfs.example, path: /exports}}
  - {name: vault, csi: {driver: secrets-store.csi.k8s.io, readOnly: true}}
  - name: scratch
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 1Gi}}}}}
- extraVolumes:
  - name: all
    projected:
      sources:
      - serviceAccountToken: {path: token, expirationSeconds: 3600}
      - secret: {name: keys, items: [{key: key, path: key.pem}]}
      - configMap: {name: files}
  - name: pod
    downwardAPI:
      items:
      - {path: labels, fieldRef: {fieldPath: metadata.labels}}
      - {path: cpu, resourceFieldRef: {containerName: broker, resource: requests.cpu}}
- probes:
    startup: {httpGet: {path: /metrics, port: metrics, scheme: HTTP, httpHeaders: [{name: X-Probe, value: a}]}, failureThreshold: 9}
    liveness: {exec: {command: [sh]}, successThreshold: 1, terminationGracePeriodSeconds: 60}
    readiness: {tcpSocket: {port: 10911}, successThreshold: 2, initialDelaySeconds: 5}
- sidecars:
  - name: shipper
    image: registry.example/shipper:1.0
    imagePullPolicy: Always
    terminationMessagePolicy: FallbackToLogsOnError
    ports: [{name: http, containerPort: 2020, protocol: TCP}, {name: admin, containerPort: 2021}]
    envFrom: [{prefix: LOG_, configMapRef: {name: shipper}}, {secretRef: {name: shipper}}]
    resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
    volumeMounts: [{name: logs, mountPath: /input}]
    readinessProbe: {grpc: {port: 2021}}
    lifecycle: {preStop: {sleep: {seconds: 5}}}
    securityContext:
      runAsUser: 1000
      privileged: false
      allowPrivilegeEscalation: false
      seccompProfile: {type: Localhost, localhostProfile: shipper.json}
- initContainers:
  - {name: prepare, image: registry.example/tools:1.0, volumeMounts: [{name: store, mountPath: /store}]}
  - {name: agent, image: registry.example/agent:1.0, restartPolicy: Always, startupProbe: {tcpSocket: {port: 8000}}}
