# Two teams, each with a cluster in a namespace of its own. Their name servers are the same, and know a broker by its name alone.
#! warning RMQ316 | brokerClusterName=payments
#! error RMQ311 | brokerName=broker-a
apiVersion: v1
kind: ConfigMap
metadata: {name: broker, namespace: orders}
data:
  broker.conf: |
    brokerClusterName=orders
    brokerName=broker-a
    namesrvAddr=namesrv-0.namesrv.mq.svc:9876;namesrv-1.namesrv.mq.svc:9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: orders}
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 60
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /conf/broker.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      securityContext: {fsGroup: 3000}
      volumes: [{name: conf, configMap: {name: broker}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: broker, namespace: payments}
data:
  broker.conf: |
    brokerClusterName=payments
    brokerName=broker-a
    namesrvAddr=namesrv-0.namesrv.mq.svc:9876;namesrv-1.namesrv.mq.svc:9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: payments}
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 60
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /conf/broker.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      securityContext: {fsGroup: 3000}
      volumes: [{name: conf, configMap: {name: broker}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
