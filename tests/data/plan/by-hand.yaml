apiVersion: v1
kind: ConfigMap
metadata: {name: b}
data:
  broker.conf: |
    brokerName=a
    namesrvAddr=ns:9876
    storePathRootDir=/data/store
  users.properties: admin=hunter2,1
  db-password: hunter2
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: b}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: b}}
  template:
    metadata: {labels: {app: b}, annotations: {checksum: one}}
    spec:
      nodeName: node1
      containers:
        - name: broker
          image: apache/rocketmq:5.3.0
          command: [sh, mqbroker, -c, /conf/broker.conf]
          env: [{name: ADMIN_PASSWORD, value: hunter2}]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: b}}, {name: data, persistentVolumeClaim: {claimName: one}}]
