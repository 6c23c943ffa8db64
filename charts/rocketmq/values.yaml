# This file accepts every value in docs/values.md. After `version`, the most common keys are commented out, with
# their defaults. Uncomment a block to set it. The chart adds two keys:
# fullnameOverride: orders   # the cluster name; defaults to the release name
# inheritGlobal: true        # apply the registry, pull Secrets and StorageClass in `global`; defaults to false
#
# This cluster has automatic failover: each message is replicated to several brokers, and a failed
# master is replaced within seconds. No acknowledged message is lost if one machine fails.
# The replication mode, which determines what happens when a master fails. `controller`: automatic
# failover within seconds. `replicated`: the group is read-only until its master returns.
# `standalone`: no replicas; messages are unavailable until the broker returns. `dledger`:
# Raft-based failover for RocketMQ 4.9; the default if `version` is 4.x. `dledger` acknowledges
# messages before it flushes them, so a power loss on several nodes can lose some. Cannot be changed
# later. See docs/modes.md.
# mode: controller
# The RocketMQ version, which determines the images and the valid `broker.config` keys. Defaults to
# 4.9.7 with `mode: dledger`. Pin it: a change restarts all Pods.
version: "5.5.0"
# # The time zone of all containers, as a tz database name. Expired messages are deleted at hour
# # `deleteWhen` (default 04) in this zone; 04:00 UTC is noon in Beijing.
# timezone: UTC

# # An ordered list of Kubernetes nodes: replica i of each broker group is assigned to node i.
# # Required for local volumes, and for external clients that connect through nodes.
# # nodes:
# # - {name: "node1", address: "192.168.1.176"}

# # The number of availability zones to spread the brokers of each group, the controllers, the name
# # servers and the proxies across. Surviving a zone outage requires 3. If unset, zones are ignored.
# # Existing volumes stay in their zone: see docs/guides/zones.md.
# # zones: 3
# # The expected load. `rmq` reports how long a backlog of it the volumes hold. It does not change the
# # manifests. See docs/sizing.md.
# # traffic: {perSecond: 50, size: 1Ki}

# # Container image settings.
# image:
#   # A private registry or mirror for all images. If empty, images are pulled from their public
#   # registries.
#   registry: ""

# # The brokers, which store messages. All brokers in a group are replicas of each other.
# broker:
#   # The number of broker groups. Add groups to increase capacity. See docs/guides/groups.md.
#   groups: 1
#   # The number of brokers per group; each stores all of the group's messages. Three tolerate one
#   # failure. More replicas add redundancy, not throughput. Must be 1 with `mode: standalone`.
#   replicas: 3
#   # When a message is acknowledged. `twoCopies`: after two brokers have stored it; a group with one
#   # broker left rejects sends. `oneCopy`: the last broker keeps accepting messages; they are lost if
#   # its disk fails too.
#   acknowledge: twoCopies
#   # Settings for broker.conf, validated against `version`. Keys that `rmq` manages are rejected.
#   # config: {fileReservedTime: 72}
#   # JVM settings for the brokers.
#   jvm:
#     # The JVM heap size (`-Xmx`).
#     heap: 1Gi
#     # The JVM's direct memory limit. Each send thread uses 4 MiB. Raise this limit before you raise
#     # a `*ThreadPoolNums` key.
#     direct: 768Mi
#   # Storage for each broker's messages.
#   persistence:
#     # The volume type. `claim`: a PVC from a StorageClass. `local`: replica i uses a directory on
#     # nodes[i] and is pinned to that node. `hostPath`: a directory on whichever node runs the Pod.
#     # `emptyDir`: all data is lost when the Pod is deleted.
#     type: claim
#     # The StorageClass of the PVCs. If empty, the default StorageClass is used. `-` selects static
#     # volumes without a class. See docs/storage.md.
#     storageClass: ""
#     # The size of each broker's volume. If unconsumed messages nearly fill it, the broker rejects
#     # new ones. Set `traffic` to calculate how long a backlog it holds.
#     size: 20Gi

# # The controllers, which elect a new master when a master fails. Only used with `mode: controller`.
# # They carry no message traffic.
# controller:
#   # The size of each controller's volume. 1Gi is enough, but some clouds provision no disk that
#   # small. Never delete more than one of these volumes.
#   size: 20Gi

# # Access for clients outside the Kubernetes cluster. See docs/addresses.md.
# external:
#   # How the cluster is exposed to external clients. `none`: not exposed. `nodePort`: a node port for
#   # each broker and name server. `loadBalancer`: a load balancer for each broker, and one for all
#   # name servers. `hostNetwork`: directly on the nodes' host network.
#   type: none

# # RocketMQ Dashboard, a web console for topics, consumers and messages.
# console:
#   # Whether to deploy RocketMQ Dashboard.
#   enabled: true

# # Topics to create. Only `absent: true` deletes one. See docs/topics.md.
# # topics: [{name: orders}]
# # Consumer groups to create. Brokers keep a message until these groups have consumed it. A group
# # that an ACL rule names without a wildcard needs no entry. See docs/topics.md.
# # groups: [{name: orders-readers}]
