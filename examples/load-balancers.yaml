# Cloud or MetalLB load balancers for external clients: one per broker, one for the name servers,
# and one for the proxies, which serve gRPC clients.
mode: controller
version: 5.5.0

external:
  type: loadBalancer
  loadBalancer:
    # The networks of your clients, nodes and Pods. Without this list, any address can read and delete messages.
    sourceRanges: [192.168.0.0/16, 10.0.0.0/8]
    # Reserved IP addresses. If you have none, omit them at first: `rmq render` prints how to look up the assigned ones.
    # With ExternalDNS, `external.domain` is enough.
    addresses:
      rocketmq-namesrv: 192.168.1.241
      rocketmq-broker-0: 192.168.1.209
      rocketmq-broker-1: 192.168.1.210
      rocketmq-broker-2: 192.168.1.211
      rocketmq-proxy: 192.168.1.215

proxy:
  enabled: true
  service: LoadBalancer

# Some clouds provision no disk below 20Gi. A running cluster must keep its size, which is 1Gi by default.
controller:
  size: 20Gi
