# A small single-node cluster for experiments, such as killing the master to watch a failover.
# It does not survive the loss of that node.
mode: controller
version: 5.5.0

namesrv:
  # rmq:ignore RMQ201 one name server saves memory; use three in production
  replicas: 1
  jvm:
    heap: 128Mi

controller:
  # rmq:ignore RMQ401 one controller saves memory; use three in production
  replicas: 1
  jvm:
    heap: 128Mi

broker:
  # rmq:ignore RMQ309 there is only one node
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
