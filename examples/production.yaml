# A production cluster: its own ACL users, verified TLS, a client list, three zones, sized volumes and alerts.
# It needs a TLS Secret (see docs/security.md), nodes in three zones, and the Prometheus Operator.
mode: controller
version: 5.5.0
zones: 3

# rmq checks that the volumes hold a backlog of 72 hours at this load.
traffic: {perSecond: 200, size: 1Ki}
broker:
  persistence:
    size: 100Gi

proxy:
  enabled: true
  resources: {limits: {memory: 2Gi}}

topics:
- name: orders

acl:
  # Users that are not listed are deleted, even if they were made by hand.
  sync: prune
  users:
  # A Job generates the password, in the Secret RELEASE-user-orders.
  - name: orders
    rules:
    - topic: orders
    # This rule also creates the consumer group.
    - group: orders-readers
      allow: sub

tls:
  enabled: true
  # With cert-manager, set `issuer` instead.
  secret: rocketmq-tls
  verify: true

networkPolicy:
  clients:
  # Name servers show every topic and broker to the clients with direct access.
  - namespace: shop
  - namespace: partners
    proxiesOnly: true

metrics:
  podMonitor:
    enabled: true
    labels: {release: kube-prometheus-stack}
  alerts:
    enabled: true
    labels: {release: kube-prometheus-stack}

# Some clouds provision no disk below 20Gi. A running cluster must keep its size, which is 1Gi by default.
controller:
  size: 20Gi
  resources: {requests: {memory: 384Mi}, limits: {memory: 768Mi}}

namesrv:
  resources: {requests: {memory: 384Mi}, limits: {memory: 768Mi}}

# RocketMQ Dashboard holds the administrator's password. To enable it, replace the next line with the one below it.
console: {enabled: false}
# console: {resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}

# Admission policies often require a memory limit in every container. Each of these fits its JVM.
toolbox: {resources: {requests: {memory: 128Mi}, limits: {memory: 1536Mi}}}
topicsJob: {resources: {requests: {memory: 64Mi}, limits: {memory: 384Mi}}}
aclSync: {resources: {requests: {memory: 64Mi}, limits: {memory: 384Mi}}}
smokeTest: {resources: {requests: {memory: 128Mi}, limits: {memory: 512Mi}}}
