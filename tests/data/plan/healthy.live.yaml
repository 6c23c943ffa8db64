apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T05:11:02Z"
    generateName: mq-broker-
    generation: 1
    labels:
      app: mq-broker
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: mq-broker-5f5b54746c
      statefulset.kubernetes.io/pod-name: mq-broker-0
    name: mq-broker-0
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: mq-broker
      uid: 365d8de9-d584-444a-a5bd-e3b430f5ec8a
    resourceVersion: "6214"
    uid: c143fee6-fc33-499d-8a13-ee884827a24a
  spec:
    containers:
    - command:
      - sh
      - mqbroker
      - -c
      - /etc/rocketmq/broker.conf
      env:
      - name: JAVA_OPT_EXT
        value: -Xms2g -Xmx2g -Xmn1g -XX:MaxDirectMemorySize=1g
      image: apache/rocketmq:5.3.0
      imagePullPolicy: IfNotPresent
      lifecycle:
        preStop:
          exec:
            command:
            - sh
            - -c
            - sh mqshutdown broker; sleep 20
      livenessProbe:
        failureThreshold: 3
        initialDelaySeconds: 60
        periodSeconds: 10
        successThreshold: 1
        tcpSocket:
          port: 10911
        timeoutSeconds: 1
      name: broker
      resources:
        limits:
          memory: 6Gi
        requests:
          memory: 6Gi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /etc/rocketmq
        name: conf
      - mountPath: /home/rocketmq/store
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4r7tp
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: mq-broker-0
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 3000
    serviceAccount: default
    serviceAccountName: default
    subdomain: mq-broker
    terminationGracePeriodSeconds: 90
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-mq-broker-0
    - configMap:
        defaultMode: 420
        name: mq-broker
      name: conf
    - name: kube-api-access-4r7tp
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T05:11:02Z"
      message: '0/3 nodes are available: 3 node(s) were unschedulable. preemption:
        0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T05:11:02Z"
    generateName: mq-namesrv-
    generation: 1
    labels:
      app: mq-namesrv
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: mq-namesrv-78bd5864d4
      statefulset.kubernetes.io/pod-name: mq-namesrv-0
    name: mq-namesrv-0
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: mq-namesrv
      uid: fbdcc77f-ed8f-49b5-b094-7ae383864f72
    resourceVersion: "6208"
    uid: 0dd8fe72-3980-47ab-8ed3-949cfbb68bb3
  spec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: mq-namesrv
          topologyKey: kubernetes.io/hostname
    containers:
    - command:
      - sh
      - mqnamesrv
      env:
      - name: JAVA_OPT_EXT
        value: -Xms512m -Xmx512m -Xmn256m
      image: apache/rocketmq:5.3.0
      imagePullPolicy: IfNotPresent
      name: namesrv
      readinessProbe:
        failureThreshold: 3
        periodSeconds: 10
        successThreshold: 1
        tcpSocket:
          port: 9876
        timeoutSeconds: 1
      resources:
        limits:
          memory: 1Gi
        requests:
          memory: 1Gi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-g98qm
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: mq-namesrv-0
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: mq-namesrv
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-g98qm
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T05:11:02Z"
      message: '0/3 nodes are available: 3 node(s) were unschedulable. preemption:
        0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-26T05:11:01Z"
    name: mq-broker
    namespace: shop
    resourceVersion: "6197"
    uid: 4e9828a0-bfe7-45ae-9b58-2f21fc454cff
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: clients
      port: 10911
      protocol: TCP
      targetPort: 10911
    selector:
      app: mq-broker
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-26T05:11:01Z"
    name: mq-namesrv
    namespace: shop
    resourceVersion: "6195"
    uid: 86e193d9-0ad0-43d8-a66c-7fb29ffe15d4
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: clients
      port: 9876
      protocol: TCP
      targetPort: 9876
    selector:
      app: mq-namesrv
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: "2026-12-26T05:11:02Z"
    generation: 1
    name: mq-broker
    namespace: shop
    resourceVersion: "6217"
    uid: 365d8de9-d584-444a-a5bd-e3b430f5ec8a
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: mq-broker
    serviceName: mq-broker
    template:
      metadata:
        labels:
          app: mq-broker
      spec:
        containers:
        - command:
          - sh
          - mqbroker
          - -c
          - /etc/rocketmq/broker.conf
          env:
          - name: JAVA_OPT_EXT
            value: -Xms2g -Xmx2g -Xmn1g -XX:MaxDirectMemorySize=1g
          image: apache/rocketmq:5.3.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                - sh
                - -c
                - sh mqshutdown broker; sleep 20
          livenessProbe:
            failureThreshold: 3
            initialDelaySeconds: 60
            periodSeconds: 10
            successThreshold: 1
            tcpSocket:
              port: 10911
            timeoutSeconds: 1
          name: broker
          resources:
            limits:
              memory: 6Gi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /etc/rocketmq
            name: conf
          - mountPath: /home/rocketmq/store
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext:
          fsGroup: 3000
        terminationGracePeriodSeconds: 90
        volumes:
        - configMap:
            defaultMode: 420
            name: mq-broker
          name: conf
    updateStrategy:
      rollingUpdate:
        maxUnavailable: 1
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 50Gi
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentReplicas: 1
    currentRevision: mq-broker-5f5b54746c
    observedGeneration: 1
    replicas: 1
    updateRevision: mq-broker-5f5b54746c
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: "2026-12-26T05:11:01Z"
    generation: 1
    name: mq-namesrv
    namespace: shop
    resourceVersion: "6211"
    uid: fbdcc77f-ed8f-49b5-b094-7ae383864f72
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: mq-namesrv
    serviceName: mq-namesrv
    template:
      metadata:
        labels:
          app: mq-namesrv
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: mq-namesrv
              topologyKey: kubernetes.io/hostname
        containers:
        - command:
          - sh
          - mqnamesrv
          env:
          - name: JAVA_OPT_EXT
            value: -Xms512m -Xmx512m -Xmn256m
          image: apache/rocketmq:5.3.0
          imagePullPolicy: IfNotPresent
          name: namesrv
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            successThreshold: 1
            tcpSocket:
              port: 9876
            timeoutSeconds: 1
          resources:
            limits:
              memory: 1Gi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        maxUnavailable: 1
        partition: 0
      type: RollingUpdate
  status:
    availableReplicas: 0
    collisionCount: 0
    currentReplicas: 1
    currentRevision: mq-namesrv-78bd5864d4
    observedGeneration: 1
    replicas: 1
    updateRevision: mq-namesrv-78bd5864d4
    updatedReplicas: 1
- apiVersion: v1
  data:
    ca.crt: ""
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2026-12-26T05:10:00Z"
    name: kube-root-ca.crt
    namespace: shop
    resourceVersion: "5868"
    uid: c3e1c7c4-8e62-40e1-b8f2-be34fb0ee949
- apiVersion: v1
  data:
    broker.conf: |
      # Written for the shop.
      brokerClusterName=shop
      brokerName=shop-a
      brokerId=0
      namesrvAddr=mq-namesrv-0.mq-namesrv.shop.svc.cluster.local:9876;mq-namesrv-1.mq-namesrv.shop.svc.cluster.local:9876
      storePathRootDir=/home/rocketmq/store
      autoCreateTopicEnable=false
      flushDiskType=ASYNC_FLUSH
  kind: ConfigMap
  metadata:
    creationTimestamp: "2026-12-26T05:11:01Z"
    name: mq-broker
    namespace: shop
    resourceVersion: "6194"
    uid: 5b12319a-9b7e-4ccb-a843-8a6a478ea66f
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: "2026-12-26T05:11:02Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: mq-broker
    name: data-mq-broker-0
    namespace: shop
    resourceVersion: "6205"
    uid: 3c278ba4-d0f0-495e-8a3c-3e9081c5c23a
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 50Gi
    storageClassName: on-node
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2026-12-26T05:10:00Z"
    name: default
    namespace: shop
    resourceVersion: "5872"
    uid: 9b4348dd-9ddf-43ba-9bde-ae21e9a7ff62
kind: List
metadata:
  resourceVersion: ""
