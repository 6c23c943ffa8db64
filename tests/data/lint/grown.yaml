# What somebody has added to a cluster over the years.
#! warning RMQ309 | replicas: 3
#! warning RMQ702 | users.properties: |
#! error RMQ414 | controllerDLegerSelfId=n0
#! warning RMQ413 | enableElectUncleanMaster=true
#! error RMQ335 | "rocketMQClusterName": "shop",
#! warning RMQ707 | admin=admin,1
#! warning RMQ334 | command: [sh, mqbroker, -n, "namesrv:9876"]
#! warning RMQ604 | spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
apiVersion: v1
kind: ConfigMap
metadata: {name: parts, namespace: mq}
data:
  controller.conf: |
    controllerDLegerGroup=controllers
    controllerDLegerPeers=n0-controller-0.controller:9878;n1-controller-1.controller:9878;n2-controller-2.controller:9878
    controllerDLegerSelfId=n0
    controllerStorePath=/data
    enableElectUncleanMaster=true
  rmq-proxy.json: |
    {
      "rocketMQClusterName": "shop",
      "namesrvAddr": "namesrv:9876"
    }
  application.yml: |
    rocketmq:
      config:
        loginRequired: true
  users.properties: |
    admin=admin,1
    reader=kah4Eiqu
---
apiVersion: v1
kind: Service
metadata: {name: controller, namespace: mq}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: controller}, ports: [{port: 9878}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: controller, namespace: mq}
spec:
  serviceName: controller
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: controller}}
  template:
    metadata: {labels: {app: controller}}
    spec:
      securityContext: {fsGroup: 3000}
      containers:
      - name: controller
        image: apache/rocketmq:5.3.0
        command: [sh, mqcontroller, -c, /etc/rocketmq/controller.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms512m -Xmx512m"}]
        volumeMounts: [{name: conf, mountPath: /etc/rocketmq}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: parts}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: store, namespace: mq}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: broker, namespace: mq}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 90
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -n, "namesrv:9876"]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g -XX:MaxDirectMemorySize=1g"}]
        lifecycle: {preStop: {exec: {command: [sh, -c, "sh mqshutdown broker; sleep 20"]}}}
        volumeMounts: [{name: store, mountPath: /home/rocketmq/store}]
      volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy, namespace: mq}
spec:
  replicas: 2
  selector: {matchLabels: {app: proxy}}
  template:
    metadata: {labels: {app: proxy}}
    spec:
      containers:
      - name: proxy
        image: apache/rocketmq:5.3.0
        command: [sh, mqproxy, -pc, /etc/rocketmq/rmq-proxy.json]
        env: [{name: JAVA_OPT_EXT, value: "-Xms512m -Xmx512m"}]
        volumeMounts: [{name: conf, mountPath: /etc/rocketmq}]
      volumes: [{name: conf, configMap: {name: parts}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: dashboard, namespace: mq}
spec:
  replicas: 1
  selector: {matchLabels: {app: dashboard}}
  template:
    metadata: {labels: {app: dashboard}}
    spec:
      containers:
      - name: dashboard
        image: apacherocketmq/rocketmq-dashboard:2.0.0
        env: [{name: JAVA_OPTS, value: "-Drocketmq.namesrv.addr=namesrv:9876 -Dspring.config.location=/conf/application.yml"}]
        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: parts}}]
---
apiVersion: v1
kind: Service
metadata: {name: dashboard, namespace: mq}
spec: {type: NodePort, selector: {app: dashboard}, ports: [{port: 8080, nodePort: 30080}]}
