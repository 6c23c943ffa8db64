# Like the default cluster of rmq: three name servers, one group of three brokers, a console and a toolbox.
clusterName: DefaultCluster
image: {registry: "", repository: apache/rocketmq, tag: 4.9.7, pullPolicy: IfNotPresent, pullSecrets: []}
timezone: UTC
namesrv:
  replicas: 3
  port: 9876
  jvm: {heap: 256Mi, options: []}
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 768Mi}}
  labels: {}
broker:
  groups: 1
  replicas: 3
  port: 10911
  config: {fileReservedTime: 72, waitTimeMillsInSendQueue: 1000, autoCreateTopicEnable: false}
  jvm: {heap: 1Gi, direct: 512Mi, options: []}
  resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 3Gi}}
  persistence: {size: 20Gi, storageClass: ""}
  labels: {}
console:
  enabled: true
  replicas: 1
  image: apacherocketmq/rocketmq-dashboard:1.0.0
  port: 8080
toolbox: {enabled: true}
metrics: {enabled: true, port: 5557}
# The number of additional small ConfigMaps. The benchmark sets it so that Helm and rmq render equally many objects.
extraConfigs: 0
