# A healthy cluster from another chart: one name server, a master and a slave.
apiVersion: v1
kind: Service
metadata: {name: namesrv, namespace: mq}
spec:
  selector: {app: namesrv}
  ports: [{port: 9876, targetPort: 9876}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: namesrv, namespace: mq}
spec:
  replicas: 1
  selector: {matchLabels: {app: namesrv}}
  template:
    metadata: {labels: {app: namesrv}}
    spec:
      containers:
      - name: namesrv
        image: apache/rocketmq:5.3.1
        command: [sh, mqnamesrv]
        ports: [{name: main, containerPort: 9876}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: broker, namespace: mq}
data:
  broker-0.conf: |
    brokerName=a
    namesrvAddr=namesrv:9876
    brokerId=0
  broker-1.conf: |
    brokerName=a
    namesrvAddr=namesrv:9876
    brokerId=1
    brokerRole=SLAVE
---
apiVersion: v1
kind: Service
metadata: {name: broker, namespace: mq}
spec:
  clusterIP: None
  selector: {app: broker}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: mq}
spec:
  replicas: 2
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:5.3.1
        command: [sh, mqbroker, -c, /etc/rocketmq/$(POD_NAME).conf]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        ports: [{name: main, containerPort: 10911}]
        volumeMounts: [{name: config, mountPath: /etc/rocketmq}]
      volumes: [{name: config, configMap: {name: broker}}]
