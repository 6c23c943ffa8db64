# 主从两台，静态角色
---
# 名称服务
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: 'ns'
spec:
  replicas: 3   # 三台
  serviceName: ns
  selector:
    matchLabels:
      app: ns
  template:
    metadata:
      labels:
        app: ns
    spec:
      containers:
        - name: ns
          image: "apache/rocketmq:4.9.7"
          env:
            - name: JAVA_OPT_EXT
              value: "-Xms512m -Xmx512m"
          command:
          - sh
          - "-c"
          - "exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\" org.apache.rocketmq.namesrv.NamesrvStartup"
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
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: ns
            topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ns
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ns
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-a
data:
  broker.conf: |
    # 主从共用的名称
    brokerClusterName=DefaultCluster
    brokerName=broker-a
    # 主
    brokerRole=SYNC_MASTER
    brokerId=0
    deleteWhen=04
    # 磁盘保留 72 小时
    fileReservedTime=72
    brokerIP1=broker-a-0.broker-a.prod.svc
    brokerIP2=broker-a-0.broker-a.prod.svc
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-a-s
data:
  broker.conf: |
    brokerClusterName=DefaultCluster
    brokerName=broker-a
    # 从
    brokerRole=SLAVE
    brokerId=1
    deleteWhen=04
---
apiVersion: v1
kind: Service
metadata:
  name: broker-a
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: broker-a
  ports:
    - port: 10911
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-a
spec:
  replicas: 1
  serviceName: broker-a
  selector:
    matchLabels:
      app: broker-a
  template:
    metadata:
      labels:
        app: broker-a
      annotations:
        rmq.dev/mounted-config-checksum: caeb15f67d7059a4dbfd9e019f8ddd7f
    spec:
      containers:
        - name: broker   # 主
          image: apache/rocketmq:4.9.7
          command:
          - sh
          - "-c"
          - "exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\" org.apache.rocketmq.broker.BrokerStartup -c /etc/mq/broker.conf -n ns-0.ns:9876"
          env:
            - {name: JAVA_OPT_EXT, value: "-Xms2g -Xmx2g"}
          ports:
            - containerPort: 10911
            - containerPort: 10912
          volumeMounts:
            - name: conf
              mountPath: /etc/mq
            - name: data
              mountPath: /home/rocketmq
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
        - name: conf
          configMap:
            name: broker-a
        - name: data
          persistentVolumeClaim:
            claimName: broker-a
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: broker-a
            topologyKey: kubernetes.io/hostname
          - labelSelector:
              matchLabels:
                app: broker-a-s
            topologyKey: kubernetes.io/hostname
      terminationGracePeriodSeconds: 120
      securityContext:
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-a-s
spec:
  replicas: 1
  serviceName: broker-a-s
  selector:
    matchLabels:
      app: broker-a-s
  template:
    metadata:
      labels:
        app: broker-a-s
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqbroker", "-c", "/etc/mq/broker.conf"]
          volumeMounts:
            - name: conf
              mountPath: /etc/mq
      volumes:
        - name: conf
          configMap:
            name: broker-a-s
---
# foreign
apiVersion: v1
kind: Service
metadata: { name: web }  # 外部
spec:
  ports: [ { port: 80 } ]
