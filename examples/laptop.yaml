# A small single-node cluster for experiments, such as killing the master to watch a failover.
# It does not survive the loss of that node.
mode: controller
version: 5.5.0

namesrv:
  replicas: 1
  jvm:
    heap: 128Mi

controller:
  replicas: 1
  jvm:
    heap: 128Mi

broker:
  antiAffinity: none
  jvm:
    heap: 256Mi
    direct: 320Mi
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 1Gi
  persistence:
    size: 3Gi

console:
  enabled: false
