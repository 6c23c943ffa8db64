# A small cluster that somebody made with care: nothing to say.
apiVersion: v1
kind: ConfigMap
metadata: {name: mq-broker, namespace: shop}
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
---
apiVersion: v1
kind: Service
metadata: {name: mq-namesrv, namespace: shop}
spec:
  clusterIP: None
  selector: {app: mq-namesrv}
  ports: [{name: clients, port: 9876}]
---
apiVersion: v1
kind: Service
metadata: {name: mq-broker, namespace: shop}
spec:
  clusterIP: None
  selector: {app: mq-broker}
  ports: [{name: clients, port: 10911}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq-namesrv, namespace: shop}
spec:
  serviceName: mq-namesrv
  replicas: 2
  selector: {matchLabels: {app: mq-namesrv}}
  template:
    metadata: {labels: {app: mq-namesrv}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app: mq-namesrv}}
      containers:
      - name: namesrv
        image: apache/rocketmq:5.3.0
        command: [sh, mqnamesrv]
        env: [{name: JAVA_OPT_EXT, value: -Xms512m -Xmx512m -Xmn256m}]
        readinessProbe: {tcpSocket: {port: 9876}}
        resources: {limits: {memory: 1Gi}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq-broker, namespace: shop}
spec:
  serviceName: mq-broker
  replicas: 1
  selector: {matchLabels: {app: mq-broker}}
  template:
    metadata: {labels: {app: mq-broker}}
    spec:
      terminationGracePeriodSeconds: 90
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /etc/rocketmq/broker.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms2g -Xmx2g -Xmn1g -XX:MaxDirectMemorySize=1g"}]
        lifecycle: {preStop: {exec: {command: [sh, -c, "sh mqshutdown broker; sleep 20"]}}}
        livenessProbe: {tcpSocket: {port: 10911}, initialDelaySeconds: 60}
        resources: {limits: {memory: 6Gi}}
        volumeMounts:
        - {name: conf, mountPath: /etc/rocketmq}
        - {name: data, mountPath: /home/rocketmq/store}
      volumes:
      - {name: conf, configMap: {name: mq-broker}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
