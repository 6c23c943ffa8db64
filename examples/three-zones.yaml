# Three availability zones: the cluster keeps running if one zone fails.
# The nodes need the label topology.kubernetes.io/zone. See docs/guides/zones.md.
zones: 3
proxy:
  enabled: true

# rmq checks that the volumes hold a backlog of 72 hours at this load.
traffic: {perSecond: 200, size: 1Ki}
broker:
  persistence:
    size: 100Gi

# Some clouds provision no disk below 20Gi. A running cluster must keep its size, which is 1Gi by default.
controller:
  size: 20Gi
