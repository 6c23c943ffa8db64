# Every address of it works on the laptop where it was tried, and nowhere else.
#! error RMQ510 | brokerIP1=127.0.0.1
#! error RMQ203 | namesrvAddr=127.0.0.1:9876
#! error RMQ203 | - {name: JAVA_OPTS, value: "-Drocketmq.namesrv.addr=localhost:9876"}
#! error RMQ325 | brokerIP1=${POD_IP}
apiVersion: v1
kind: ConfigMap
metadata: {name: brokers, namespace: mq}
data:
  broker-a.conf: |
    brokerClusterName=orders
    brokerName=broker-a
    brokerId=0
    brokerIP1=127.0.0.1
    namesrvAddr=127.0.0.1:9876
  broker-b.conf: |
    brokerClusterName=orders
    brokerName=broker-b
    brokerId=0
    brokerIP1=${POD_IP}
    namesrvAddr=namesrv:9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker-a, namespace: mq}
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker-a}}
  template:
    metadata: {labels: {app: broker-a}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /conf/broker-a.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: brokers}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker-b, namespace: mq}
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker-b}}
  template:
    metadata: {labels: {app: broker-b}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /conf/broker-b.conf]
        env:
        - {name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: brokers}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: dashboard, namespace: mq}
spec:
  selector: {matchLabels: {app: dashboard}}
  template:
    metadata: {labels: {app: dashboard}}
    spec:
      containers:
      - name: dashboard
        image: apacherocketmq/rocketmq-dashboard:2.1.0
        env:
        - {name: JAVA_OPTS, value: "-Drocketmq.namesrv.addr=localhost:9876"}
