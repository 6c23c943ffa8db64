//! The reasons why a client can or cannot connect, and the remedies.

use crate::i18n::Localized;

pub(super) const ADVERTISES_POD_ADDRESSES: Localized = Localized(
    "clients receive Pod addresses, which are reachable from other Pods",
    "客户端得到的是 Pod 的地址，集群内的 Pod 可以连接",
);

pub(super) const POD_ADDRESSES_UNREACHABLE: Localized = Localized(
    "clients receive addresses that are only reachable inside this Kubernetes cluster",
    "客户端得到的地址只有本 Kubernetes 集群中的 Pod 才能连接",
);

/// The remedy for manifests whose brokers advertise addresses that external clients cannot reach.
pub(super) const RUN_LINT: Localized =
    Localized("run `rmq lint` to see what to change in these manifests", "`rmq lint` 会指出这些清单中需要修改的地方");

pub(super) const REPLACE_NODE_PLACEHOLDER: Localized = Localized(
    "brokers advertise node addresses; replace `NODE` with the address of any node",
    "Broker 注册的是节点地址；请把 `NODE` 换成节点的地址",
);

pub(super) const NAME_SERVERS_NOT_EXPOSED: Localized =
    Localized("the name servers are not exposed on a fixed port", "NameServer 没有对集群外开放的固定端口");

pub(super) const EXPOSE_NAME_SERVERS: Localized = Localized(
    "set their Service to `type: NodePort` with a `nodePort`, or to `type: LoadBalancer`",
    "把它们的 Service 设为 `type: NodePort` 并指定 `nodePort`，或设为 `type: LoadBalancer`",
);

pub(super) const ADVERTISED_ADDRESS_UNKNOWN: Localized = Localized(
    "this depends on the brokers' advertised address, which these manifests do not show",
    "取决于 Broker 告诉客户端的地址，而这些清单中看不到该地址",
);

pub(super) const LOOK_UP_NODE_PORT: Localized = Localized(
    "Kubernetes assigns `PORT`, the name servers' node port: find it with `kubectl get services`, and allow it in the \
     firewall too",
    "NameServer 的节点端口 `PORT` 由 Kubernetes 分配：用 `kubectl get services` 查看，该端口也需要放行",
);

pub(super) const ADVERTISES_POD_FQDNS: Localized = Localized(
    "brokers advertise their Pod FQDNs, which the cluster DNS resolves",
    "Broker 注册的是 Pod 的完整域名，集群 DNS 可以直接解析",
);

pub(super) const NO_PROXY: Localized =
    Localized("no proxy is deployed, and brokers do not support gRPC", "没有启用 Proxy，而 Broker 不支持 gRPC");

pub(super) const ENABLE_PROXIES: Localized = Localized("set `proxy.enabled: true`", "设置 `proxy.enabled: true`");

pub(super) const VIA_PROXY_SERVICE: Localized = Localized(
    "clients connect through the proxy Service; any proxy can serve any client",
    "任意一个 Proxy 都能服务所有客户端，Service 会转到其中一个",
);

pub(super) const PROXY_EXPOSED: Localized = Localized(
    "clients connect to the proxies at this address; any proxy can serve any client",
    "客户端经由 Proxy 连接，任意一个 Proxy 都能服务所有客户端",
);

pub(super) const REMOTING_THROUGH_PROXY: Localized = Localized(
    "this address reaches the proxies, not the brokers: RocketMQ 5 Java clients work, but the Go client does not",
    "客户端经由 Proxy 连接：RocketMQ 5 的 Java 客户端可用，Go 客户端不可用",
);

pub(super) const PROXIES_NOT_EXPOSED: Localized =
    Localized("the proxies are not exposed externally", "Proxy 没有对集群外开放端口");

pub(super) const EXPOSE_PROXIES: Localized = Localized(
    "set `proxy.service: NodePort` and set `proxy.address` to a node address; or set `proxy.service: LoadBalancer` \
     and specify its address",
    "设置 `proxy.service: NodePort`，并把 `proxy.address` 设为某个节点的地址；或设置 `proxy.service: LoadBalancer`，并填写它的地址",
);

pub(super) const POD_FQDNS_UNREACHABLE: Localized = Localized(
    "brokers advertise cluster-internal DNS names and are not exposed externally",
    "Broker 注册的是集群内部域名，集群外无法解析，也没有开放端口",
);

pub(super) const EXPOSE_BROKERS: Localized = Localized(
    "set `external.type: nodePort` and list the node addresses in `nodes`, or set `external.type: loadBalancer`",
    "设置 `external.type: nodePort`，并在 `nodes` 中填写节点及其地址；或设置 `external.type: loadBalancer`",
);

pub(super) const NODE_ADDRESSES_FROM_PODS: Localized =
    Localized("brokers advertise node addresses, which Pods can also reach", "Broker 注册的是节点地址，Pod 也能访问");

pub(super) const LOAD_BALANCERS_FROM_PODS: Localized = Localized(
    "brokers advertise load balancer addresses, which Pods can also reach",
    "Broker 注册的是负载均衡器地址，Pod 也能访问",
);

pub(super) const ADVERTISES_LOAD_BALANCERS: Localized =
    Localized("brokers advertise their load balancer addresses", "Broker 注册的是负载均衡器地址");

pub(super) const LOAD_BALANCERS_UNKNOWN: Localized = Localized(
    "the brokers' load balancer addresses are not set in the values yet",
    "values 中还没有填写 Broker 负载均衡器的地址",
);

pub(super) const SET_LOAD_BALANCER_ADDRESSES: Localized = Localized(
    "apply the manifests, then copy the addresses from `kubectl get services` to `external.loadBalancer.addresses`",
    "先部署，再把 `kubectl get services` 显示的地址写入 `external.loadBalancer.addresses`",
);

pub(super) const ADVERTISES_NODE_ADDRESSES: Localized =
    Localized("brokers advertise the node addresses from the values", "Broker 注册的是 values 中填写的节点地址");

pub(super) const ADVERTISES_SERVICE_NAMES: Localized = Localized(
    "brokers advertise short Service names, which Pods in this namespace resolve through their DNS search path",
    "Broker 注册的是本命名空间中 Service 的短名称，这里的 Pod 可以直接解析",
);

pub(super) const NEEDS_CLUSTER_DNS: Localized = Localized(
    "brokers advertise hostnames that must be added to the cluster DNS",
    "Broker 注册的是域名，需要先让集群 DNS 能解析它们",
);

pub(super) const CONFIGURE_CLUSTER_DNS: Localized = Localized(
    "use `rmq coredns merge`, or `rmq coredns custom` if your Kubernetes distribution supports custom CoreDNS config",
    "见 `rmq coredns merge`；Kubernetes 发行版自带的方式见 `rmq coredns custom`",
);

pub(super) const NEEDS_OTHER_CLUSTER_DNS: Localized = Localized(
    "brokers advertise hostnames that must be added to the other Kubernetes cluster's DNS",
    "Broker 注册的是域名，需要先让另一个 Kubernetes 集群的 DNS 能解析它们",
);

pub(super) const CONFIGURE_OTHER_CLUSTER_DNS: Localized = Localized(
    "use `rmq coredns merge --strategy hosts`; `rewrite` needs Services that do not exist in that cluster",
    "见 `rmq coredns merge --strategy hosts`；`rewrite` 所需的 Service 不在那个集群中",
);

pub(super) const NEEDS_EXTERNAL_DNS: Localized = Localized(
    "brokers advertise hostnames that every external client must be able to resolve",
    "Broker 注册的是域名，集群外的每台机器都要能解析它们",
);

pub(super) const CONFIGURE_EXTERNAL_DNS: Localized = Localized(
    "use `rmq hosts`, or add the hostnames to the clients' DNS server",
    "见 `rmq hosts`，或在这些机器所用的 DNS 服务器中添加",
);
