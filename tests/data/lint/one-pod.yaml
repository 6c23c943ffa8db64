# Name server and broker in one Pod: 127.0.0.1 is right for the name server there, and never for clients.
#! warning RMQ201 | replicas: 1
#! warning RMQ708 | image: apache/rocketmq:4.9.4
#! warning RMQ318 | - name: broker
#! error RMQ510 | brokerIP1=localhost
#! error RMQ601 | - name: store
#! warning RMQ327 | command: [sh, mqbroker, -c, /home/rocketmq/broker.conf]
apiVersion: v1
kind: ConfigMap
metadata:
  name: all-in-one
data:
  broker.conf: |
    brokerName=all-in-one
    namesrvAddr=127.0.0.1:9876
    brokerIP1=localhost
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: all-in-one
spec:
  replicas: 1
  serviceName: all-in-one
  selector:
    matchLabels:
      app: all-in-one
  template:
    metadata:
      labels:
        app: all-in-one
    spec:
      containers:
      - name: namesrv
        image: apache/rocketmq:4.9.4
        command: [sh, mqnamesrv]
        env:
        - name: JAVA_OPT_EXT
          value: -Xms256m -Xmx256m
      - name: broker
        image: apache/rocketmq:4.9.4
        command: [sh, mqbroker, -c, /home/rocketmq/broker.conf]
        env:
        - name: JAVA_OPT_EXT
          value: -Xms1g -Xmx1g
        volumeMounts:
        - name: conf
          mountPath: /home/rocketmq/broker.conf
          subPath: broker.conf
        - name: store
          mountPath: /home/rocketmq/store
      volumes:
      - name: conf
        configMap:
          name: all-in-one
      - name: store
        emptyDir: {}
