# Somebody has copied an object to change it, and both stand here now. Nothing else is to be said: the last one is fine.
#! error RMQ123 | name: mq-namesrv  # first
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq-namesrv  # first
  namespace: shop
spec:
  serviceName: mq-namesrv
  replicas: 1
  selector: {matchLabels: {app: mq-namesrv}}
  template:
    metadata: {labels: {app: mq-namesrv}}
    spec:
      containers:
      - {name: namesrv, image: "apache/rocketmq:5.3.0", command: [sh, mqnamesrv]}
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
      containers:
      - name: namesrv
        image: apache/rocketmq:5.3.0
        command: [sh, mqnamesrv]
        env: [{name: JAVA_OPT_EXT, value: -Xms512m -Xmx512m}]
