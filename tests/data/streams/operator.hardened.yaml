# Objects that an operator made, as `kubectl get -o yaml` shows them without their status.
apiVersion: rocketmq.apache.org/v1alpha1
kind: Broker
metadata:
  name: broker
spec:
  size: 1
  replicaPerGroup: 1
  brokerImage: apacherocketmq/rocketmq-broker:4.5.0-alpine-operator-0.3.0
  storageMode: HostPath
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-config
data:
  BROKER_MEM: " -Xms2g -Xmx2g -Xmn1g "
  broker-common.conf: |
    # brokerClusterName, brokerName, brokerId are set by the operator
    deleteWhen=04
    fileReservedTime=48
    flushDiskType=ASYNC_FLUSH
    brokerRole=ASYNC_MASTER
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: name-service
  namespace: default
spec:
  replicas: 2
  selector:
    matchLabels: {app: name_service, name_service_cr: name-service}
  template:
    metadata:
      labels: {app: name_service, name_service_cr: name-service}
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      containers:
      - name: name-service
        image: apacherocketmq/rocketmq-nameserver:4.5.0-alpine-operator-0.3.0
        imagePullPolicy: Always
        ports:
        - containerPort: 9876
          name: main
        volumeMounts:
        - mountPath: /opt/mq/logs
          name: namesrv-storage
          subPath: logs
        securityContext:
          seccompProfile:
            type: RuntimeDefault
      volumes:
      - hostPath:
          path: /data/rocketmq/nameserver
        name: namesrv-storage
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: name_service
                name_service_cr: name-service
            topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: name-service
  namespace: default
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: name_service
      name_service_cr: name-service
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-0-master
  namespace: default
spec:
  replicas: 1
  selector:
    matchLabels: {app: broker, broker_cr: broker}
  template:
    metadata:
      labels: {app: broker, broker_cr: broker}
    spec:
      containers:
      - name: broker
        image: apacherocketmq/rocketmq-broker:4.5.0-alpine-operator-0.3.0
        env:
        - name: NAMESRV_ADDR
          value: 192.168.1.176:9876;192.168.1.177:9876
        - name: REPLICATION_MODE
        - name: BROKER_ID
          value: "0"
        - name: BROKER_CLUSTER_NAME
          value: broker
        - name: BROKER_NAME
          value: broker-0
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        ports:
        - containerPort: 10909
          name: vip-10909
        - containerPort: 10911
          name: main-10911
        - containerPort: 10912
          name: ha-10912
        volumeMounts:
        - mountPath: /opt/mq/logs
          name: broker-storage
          subPath: logs/broker-0-master
        - mountPath: /opt/mq/store
          name: broker-storage
          subPath: store/broker-0-master
        - mountPath: /opt/mq/rocketmq/broker/conf/broker-common.conf
          name: broker-config
          subPath: broker-common.conf
      volumes:
      - hostPath:
          path: /data/rocketmq/broker
        name: broker-storage
      - configMap:
          items:
          - {key: broker-common.conf, path: broker-common.conf}
          name: broker-config
        name: broker-config
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: broker-0-master
  namespace: default
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: broker
      broker_cr: broker
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-0-replica-1
  namespace: default
spec:
  replicas: 1
  selector:
    matchLabels: {app: broker, broker_cr: broker}
  template:
    metadata:
      labels: {app: broker, broker_cr: broker}
    spec:
      containers:
      - name: broker
        image: apacherocketmq/rocketmq-broker:4.5.0-alpine-operator-0.3.0
        env:
        - name: BROKER_ID
          value: "1"
        - name: BROKER_NAME
          value: broker-0
        ports:
        - containerPort: 10911
          name: main-10911
        volumeMounts:
        - mountPath: /opt/mq/store
          name: broker-storage
          subPath: store/broker-0-replica-1
      volumes:
      - hostPath:
          path: /data/rocketmq/broker
        name: broker-storage
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-operator
  namespace: default
spec:
  replicas: 1
  selector:
    matchLabels: {name: rocketmq-operator}
  template:
    metadata:
      labels: {name: rocketmq-operator}
    spec:
      serviceAccountName: rocketmq-operator
      containers:
      - name: manager
        image: apache/rocketmq-operator:0.3.0
        command: [/manager]
---
# foreign
apiVersion: v1
kind: Secret
metadata: {name: db,  namespace: default}
stringData: {password: "m4rk3r-s3cr3t"}
