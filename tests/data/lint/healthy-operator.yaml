# Resources of the RocketMQ operator, made with care.
#! warning RMQ708 | brokerImage: apacherocketmq/rocketmq-broker:4.5.0-alpine-operator-0.3.0
apiVersion: v1
kind: ConfigMap
metadata: {name: broker-config}
data:
  BROKER_MEM: " -Xms2g -Xmx2g -Xmn1g "
  broker-common.conf: |
    deleteWhen=04
    flushDiskType=ASYNC_FLUSH
    mapedFileSizeCommitLog=1073741824
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Broker
metadata: {name: broker}
spec:
  size: 1
  replicaPerGroup: 1
  nameServers: ""
  brokerImage: apacherocketmq/rocketmq-broker:4.5.0-alpine-operator-0.3.0
  affinity: {podAntiAffinity: {}}
  resources: {limits: {memory: 6Gi}}
  env: [{name: BROKER_MEM, valueFrom: {configMapKeyRef: {name: broker-config, key: BROKER_MEM}}}]
  volumes: [{name: conf, configMap: {name: broker-config}}]
  storageMode: StorageClass
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {resources: {requests: {storage: 50Gi}}}
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Controller
metadata: {name: controller}
spec:
  size: 3
  storageMode: StorageClass  # of controllers
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Console
metadata: {name: console}
spec:
  consoleDeployment:
    spec:
      template:
        metadata: {labels: {app: console}}
        spec:
          containers: [{name: console, image: "apacherocketmq/rocketmq-console:2.0.0"}]
---
apiVersion: v1
kind: Service
metadata: {name: console}
spec:
  type: ClusterIP
  selector: {app: console}
  ports: [{port: 8080}]
