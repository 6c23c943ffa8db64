---
# Source: mq-raft/templates/namesrv/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mq-raft-namesrv-config
  namespace: middleware
data:
  namesrv.conf: |
    listenPort=9876
---
# Source: mq-raft/templates/broker/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mq-raft-broker-config
  namespace: middleware
data:
  # The peers are counted from `replicas`.
  broker.conf: |
    # 集群
    brokerClusterName = DefaultCluster
    brokerName = RaftGroup00
    listenPort = 30911
    namesrvAddr = mq-raft-namesrv-0:9876;mq-raft-namesrv-1:9876
    deleteWhen = 04
    fileReservedTime = 72
    flushDiskType = SYNC_FLUSH
    storePathRootDir = /opt/mq/store
    storePathConsumerQueue = /opt/mq/store/consumequeue
    enableDLegerCommitLog = true
    dLegerGroup = RaftGroup00
    dLegerPeers = n0-mq-raft-broker-0:40911;n1-mq-raft-broker-1:40911;n2-mq-raft-broker-2:40911
    dLegerSelfId = n0
    enableControllerMode = false
    sendMessageThreadPoolNums = 32
  prepare.sh: |
    #!/bin/sh
    ordinal=${HOSTNAME##*-}
    cp /config/broker.conf /run/mq/broker.conf
    sed -i "s#dLegerSelfId = n0#dLegerSelfId = n${ordinal}#" /run/mq/broker.conf
    sed -i "s#listenPort = 30911#listenPort = $((30911 + 10 * ordinal))#" /run/mq/broker.conf
    echo "brokerIP1 = ${HOSTNAME}" >> /run/mq/broker.conf
---
# Source: mq-raft/templates/namesrv/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: mq-raft-namesrv-0
  namespace: middleware
spec:
  type: NodePort
  selector:
    statefulset.kubernetes.io/pod-name: mq-raft-namesrv-0
  ports:
  - name: namesrv
    port: 9876
    targetPort: 9876
    nodePort: 30876
---
# Source: mq-raft/templates/broker/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: mq-raft-broker-0
  namespace: middleware
spec:
  type: NodePort
  selector:
    statefulset.kubernetes.io/pod-name: mq-raft-broker-0
  ports:
  - name: broker
    port: 30911
    targetPort: 30911
    nodePort: 30911
  - name: dledger
    port: 40911
    targetPort: 40911
    nodePort: 31911
---
# Source: mq-raft/templates/namesrv/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq-raft-namesrv
  namespace: middleware
  labels:
    app: mq-raft-namesrv
    chart: mq-raft-0.3.1
spec:
  serviceName: mq-raft-namesrv-headless
  replicas: 2
  selector:
    matchLabels:
      app: mq-raft-namesrv
  template:
    metadata:
      labels:
        app: mq-raft-namesrv
        chart: mq-raft-0.3.1
      annotations:
        rmq.dev/mounted-config-checksum: cb8f9202fcee863366e9cd6be365dcf7
    spec:
      imagePullSecrets:
      - name: hub
      containers:
      - name: namesrv
        image: registry.local/apache/rocketmq:4.9.3
        command: ["/bin/sh", "-c", "exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\" org.apache.rocketmq.namesrv.NamesrvStartup -c /config/namesrv.conf"]
        env:
        - name: JAVA_OPT_EXT
          value: "-Xms256m -Xmx256m"
        ports:
        - containerPort: 9876
          name: namesrv
        volumeMounts:
        - name: config
          mountPath: /config
        - name: localtime
          mountPath: /etc/localtime
        - name: logs
          mountPath: /home/rocketmq/logs
        securityContext:
          seccompProfile:
            type: RuntimeDefault
          runAsUser: 3000
          runAsGroup: 3000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: config
        configMap:
          name: mq-raft-namesrv-config
      - name: localtime
        hostPath:
          path: /etc/localtime
      - name: logs
        hostPath:
          path: /opt/mq-raft/logs
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: mq-raft-namesrv
            topologyKey: kubernetes.io/hostname
---
# Source: mq-raft/templates/namesrv/statefulset.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mq-raft-namesrv
  namespace: middleware
  labels:
    app: mq-raft-namesrv
    chart: mq-raft-0.3.1
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: mq-raft-namesrv
---
# Source: mq-raft/templates/broker/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq-raft-broker
  namespace: middleware
  labels:
    app: mq-raft-broker
    chart: mq-raft-0.3.1
spec:
  serviceName: mq-raft-broker-headless
  replicas: 3
  selector:
    matchLabels:
      app: mq-raft-broker
  template:
    metadata:
      labels:
        app: mq-raft-broker
        chart: mq-raft-0.3.1
      annotations:
        rmq.dev/mounted-config-checksum: e55a0654f79f087ab608dcefb5bc4379
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 1   # soft
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: mq-raft-broker
              topologyKey: kubernetes.io/hostname
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: mq-raft-broker
            topologyKey: kubernetes.io/hostname
      containers:
      - name: broker
        image: registry.local/apache/rocketmq:4.9.3
        command:
        - /bin/sh
        - -c
        - "sh /config/prepare.sh && exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\" org.apache.rocketmq.broker.BrokerStartup -c /run/mq/broker.conf"
        env:
        - name: JAVA_OPT_EXT
          value: "-Xms1g -Xmx1g -Xmn256m"
        ports:
        - containerPort: 10910
          name: vip
        - containerPort: 20910
          name: main
        - containerPort: 30911
          name: broker
        securityContext:
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - name: config
          mountPath: /config
        - name: run
          mountPath: /run/mq
        - name: store
          mountPath: /opt/mq/store
      - name: exporter
        image: registry.local/sawyerlan/rocketmq-exporter:latest
        ports:
        - containerPort: 5557
        securityContext:
          seccompProfile:
            type: RuntimeDefault
      volumes:
      - name: config
        configMap:
          name: mq-raft-broker-config
      - name: run
        emptyDir: {}
      terminationGracePeriodSeconds: 120
  volumeClaimTemplates:
  - metadata:
      name: store
    spec:
      accessModes: ["ReadWriteOnce"]
      storageClassName: local-path
      resources:
        requests:
          storage: 20Gi
---
# Source: mq-raft/templates/broker/statefulset.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mq-raft-broker
  namespace: middleware
  labels:
    app: mq-raft-broker
    chart: mq-raft-0.3.1
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: mq-raft-broker
---
# Source: mq-raft/templates/console/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mq-raft-console
  namespace: middleware
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mq-raft-console
  template:
    metadata:
      labels:
        app: mq-raft-console
    spec:
      containers:
      - name: console
        image: registry.local/apacherocketmq/rocketmq-console:2.0.0
        env:
        - name: JAVA_OPTS
          value: -Drocketmq.namesrv.addr=mq-raft-namesrv-0:9876
        ports:
        - containerPort: 8080
        securityContext:
          seccompProfile:
            type: RuntimeDefault
---
# Source: foreign/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:   {name: web, namespace: middleware}   # foreign
spec:
  replicas:   2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name:  web
          image:  nginx:1.27
          env:
            - {name: NAMESRV_ADDR, value: "mq-raft-namesrv-0:9876"}
