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
          args: ["sh", "mqnamesrv"]
          env:
            - name: JAVA_OPT_EXT
              value: "-Xms512m -Xmx512m"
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
    isolateLogs=true
    deleteWhen=04
    # 磁盘保留 72 小时
    fileReservedTime=72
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
    spec:
      containers:
        - name: broker   # 主
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqbroker", "-c", "/etc/mq/broker.conf", "-n", "ns-0.ns:9876"]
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
      volumes:
        - name: conf
          configMap:
            name: broker-a
        - name: data
          persistentVolumeClaim:
            claimName: broker-a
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
