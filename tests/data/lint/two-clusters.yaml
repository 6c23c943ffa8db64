# Two clusters of two teams: one on 4.9 with its name server, the other on 5.3 with its name server elsewhere. Nothing to say of both.
#! warning RMQ201 | replicas: 1  # old
apiVersion: v1
kind: Service
metadata: {name: namesrv, namespace: old}
spec: {selector: {app: namesrv}, ports: [{port: 9876}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: namesrv, namespace: old}
spec:
  replicas: 1  # old
  selector: {matchLabels: {app: namesrv}}
  template:
    metadata: {labels: {app: namesrv}}
    spec:
      containers:
      - name: namesrv
        image: apache/rocketmq:4.9.7
        command: [sh, mqnamesrv]
        env: [{name: JAVA_OPT_EXT, value: -Xms512m -Xmx512m}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: broker, namespace: new}
data:
  broker.conf: |
    brokerClusterName=new
    brokerName=broker-a
    namesrvAddr=namesrv-of-all:9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: new}
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /conf/broker.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: broker}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
