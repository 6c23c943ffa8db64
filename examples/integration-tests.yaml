# The smallest cluster for integration tests: one name server, one broker and one proxy. It has no replication.
# See docs/guides/local-clusters.md.
mode: standalone
version: 5.5.0

namesrv:
  # rmq:ignore RMQ201 a test cluster needs no second name server
  replicas: 1
  jvm:
    heap: 128Mi

broker:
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

# Only gRPC clients need the proxy.
proxy:
  enabled: true
  replicas: 1
  jvm:
    heap: 256Mi
  resources:
    requests:
      cpu: 100m
      memory: 512Mi

# Declare every topic that your tests use.
topics:
- name: orders
# Tests may use any consumer group. These groups hold no messages, so they cannot fill the volume.
transientGroups: ["*"]

console:
  enabled: false
toolbox:
  enabled: false
