# Clients outside get the address of a Pod; of the second broker the right address with the wrong port. The third is right.
#! error RMQ511 | type: NodePort  # a
#! error RMQ512 | nodePort: 30912
#! info RMQ711 | type: NodePort  # a
#! info RMQ711 | type: NodePort
apiVersion: v1
kind: ConfigMap
metadata: {name: brokers}
data:
  a.conf: |
    brokerName=a
  b.conf: |
    brokerName=b
    brokerIP1=192.0.2.11
  c.conf: |
    brokerName=c
    brokerIP1=192.0.2.12
    listenPort=30913
---
apiVersion: v1
kind: Service
metadata: {name: a}
spec:
  type: NodePort  # a
  selector: {app: a}
  ports:
  - port: 10911
    nodePort: 30911
---
apiVersion: v1
kind: Service
metadata: {name: b}
spec:
  type: NodePort
  selector: {app: b}
  ports:
  - port: 10911
    nodePort: 30912
---
apiVersion: v1
kind: Service
metadata: {name: c}
spec:
  type: NodePort
  selector: {app: c}
  ports:
  - port: 30913
    nodePort: 30913
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: a}
spec:
  serviceName: a
  selector: {matchLabels: {app: a}}
  template:
    metadata: {labels: {app: a}}
    spec:
      terminationGracePeriodSeconds: 60
      nodeSelector: {kubernetes.io/hostname: node-1}
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -n, "namesrv:9876", -c, /conf/a.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: brokers}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: b}
spec:
  serviceName: b
  selector: {matchLabels: {app: b}}
  template:
    metadata: {labels: {app: b}}
    spec:
      terminationGracePeriodSeconds: 60
      nodeSelector: {kubernetes.io/hostname: node-2}
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -n, "namesrv:9876", -c, /conf/b.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: brokers}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: c}
spec:
  serviceName: c
  selector: {matchLabels: {app: c}}
  template:
    metadata: {labels: {app: c}}
    spec:
      terminationGracePeriodSeconds: 60
      nodeSelector: {kubernetes.io/hostname: node-3}
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -n, "namesrv:9876", -c, /conf/c.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes: [{name: conf, configMap: {name: brokers}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
