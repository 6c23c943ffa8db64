//! The reasons why a client can or cannot connect, and the remedies.

use crate::i18n::Localized;

pub(super) const ADVERTISES_POD_ADDRESSES: Localized = Localized(
    "clients are told the addresses of Pods, which Pods reach",
    "客户端得到的是 Pod 的地址，集群内的 Pod 可以连接",
);

pub(super) const POD_ADDRESSES_UNREACHABLE: Localized = Localized(
    "clients are told addresses that only Pods of this Kubernetes cluster reach",
    "客户端得到的地址只有本 Kubernetes 集群中的 Pod 才能连接",
);

pub(super) const RUN_LINT: Localized =
    Localized("`rmq lint` says what to change in these manifests", "`rmq lint` 会指出这些清单中需要修改的地方");

pub(super) const REPLACE_NODE_PLACEHOLDER: Localized = Localized(
    "brokers are advertised by the addresses of nodes; for `NODE`, put in that of a node",
    "Broker 注册的是节点地址；请把 `NODE` 换成节点的地址",
);

pub(super) const NAME_SERVERS_NOT_EXPOSED: Localized =
    Localized("the name servers have no fixed port outside", "NameServer 没有对集群外开放的固定端口");

pub(super) const EXPOSE_NAME_SERVERS: Localized = Localized(
    "give their Service `type: NodePort` and a `nodePort`, or `type: LoadBalancer`",
    "把它们的 Service 设为 `type: NodePort` 并指定 `nodePort`，或设为 `type: LoadBalancer`",
);

pub(super) const ADVERTISED_ADDRESS_UNKNOWN: Localized = Localized(
    "it depends on the address that brokers tell clients, and these manifests do not show it",
    "取决于 Broker 告诉客户端的地址，而这些清单中看不到该地址",
);

pub(super) const LOOK_UP_NODE_PORT: Localized = Localized(
    "Kubernetes chooses `PORT`, the node port of the name servers: `kubectl get services` shows it, and it must be let through too",
    "NameServer 的节点端口 `PORT` 由 Kubernetes 分配：用 `kubectl get services` 查看，该端口也需要放行",
);

pub(super) const ADVERTISES_POD_FQDNS: Localized = Localized(
    "brokers are advertised by the full names of their Pods, which the cluster DNS knows",
    "Broker 注册的是 Pod 的完整域名，集群 DNS 可以直接解析",
);

pub(super) const NO_PROXY: Localized =
    Localized("there are no proxies, and brokers do not speak gRPC", "没有启用 Proxy，而 Broker 不支持 gRPC");

pub(super) const ENABLE_PROXIES: Localized = Localized("set `proxy.enabled: true`", "设置 `proxy.enabled: true`");

pub(super) const VIA_PROXY_SERVICE: Localized = Localized(
    "any proxy serves any client, and their Service leads to one",
    "任意一个 Proxy 都能服务所有客户端，Service 会转到其中一个",
);

pub(super) const PROXY_EXPOSED: Localized = Localized(
    "this address leads to the proxies, and any of them serves any client",
    "客户端经由 Proxy 连接，任意一个 Proxy 都能服务所有客户端",
);

pub(super) const REMOTING_THROUGH_PROXY: Localized = Localized(
    "this address leads to the proxies, not to brokers: for the Java clients of RocketMQ 5 that is enough, for the Go client it is not",
    "客户端经由 Proxy 连接：RocketMQ 5 的 Java 客户端可用，Go 客户端不可用",
);

pub(super) const PROXIES_NOT_EXPOSED: Localized =
    Localized("the proxies have no port outside", "Proxy 没有对集群外开放端口");

pub(super) const EXPOSE_PROXIES: Localized = Localized(
    "set `proxy.service: NodePort`, and `proxy.address` to that of a node; or set `proxy.service: LoadBalancer`, and give its address",
    "设置 `proxy.service: NodePort`，并把 `proxy.address` 设为某个节点的地址；或设置 `proxy.service: LoadBalancer`，并填写它的地址",
);

pub(super) const POD_FQDNS_UNREACHABLE: Localized = Localized(
    "brokers are advertised by names that only this Kubernetes cluster knows, and their Pods have no port outside",
    "Broker 注册的是集群内部域名，集群外无法解析，也没有开放端口",
);

pub(super) const EXPOSE_BROKERS: Localized = Localized(
    "set `external.type: nodePort` and give the `nodes` with their addresses, or set `external.type: loadBalancer`",
    "设置 `external.type: nodePort`，并在 `nodes` 中填写节点及其地址；或设置 `external.type: loadBalancer`",
);

pub(super) const NODE_ADDRESSES_FROM_PODS: Localized = Localized(
    "brokers are advertised at node addresses, and Pods can reach those too",
    "Broker 注册的是节点地址，Pod 也能访问",
);

pub(super) const LOAD_BALANCERS_FROM_PODS: Localized = Localized(
    "brokers are advertised at their load balancers, and Pods can reach those too",
    "Broker 注册的是负载均衡器地址，Pod 也能访问",
);

pub(super) const ADVERTISES_LOAD_BALANCERS: Localized =
    Localized("brokers are advertised by their load balancers", "Broker 注册的是负载均衡器地址");

pub(super) const LOAD_BALANCERS_UNKNOWN: Localized = Localized(
    "the load balancers of the brokers have no addresses in the values yet",
    "values 中还没有填写 Broker 负载均衡器的地址",
);

pub(super) const SET_LOAD_BALANCER_ADDRESSES: Localized = Localized(
    "apply, and write the addresses that `kubectl get services` shows into `external.loadBalancer.addresses`",
    "先部署，再把 `kubectl get services` 显示的地址写入 `external.loadBalancer.addresses`",
);

pub(super) const ADVERTISES_NODE_ADDRESSES: Localized = Localized(
    "brokers are advertised by the addresses of nodes, as the values give them",
    "Broker 注册的是 values 中填写的节点地址",
);

pub(super) const ADVERTISES_SERVICE_NAMES: Localized = Localized(
    "brokers are advertised by the names of Services of this namespace, which Pods here find by their search list",
    "Broker 注册的是本命名空间中 Service 的短名称，这里的 Pod 可以直接解析",
);

pub(super) const NEEDS_CLUSTER_DNS: Localized = Localized(
    "brokers are advertised by names that the cluster DNS must be told of",
    "Broker 注册的是域名，需要先让集群 DNS 能解析它们",
);

pub(super) const CONFIGURE_CLUSTER_DNS: Localized = Localized(
    "see `rmq coredns merge`, or `rmq coredns custom` for what a distribution has for it",
    "见 `rmq coredns merge`；Kubernetes 发行版自带的方式见 `rmq coredns custom`",
);

pub(super) const NEEDS_OTHER_CLUSTER_DNS: Localized = Localized(
    "brokers are advertised by names that the DNS of the other Kubernetes cluster must be told of",
    "Broker 注册的是域名，需要先让另一个 Kubernetes 集群的 DNS 能解析它们",
);

pub(super) const CONFIGURE_OTHER_CLUSTER_DNS: Localized = Localized(
    "see `rmq coredns merge --strategy hosts`; Services, as `rewrite` wants them, are not there",
    "见 `rmq coredns merge --strategy hosts`；`rewrite` 所需的 Service 不在那个集群中",
);

pub(super) const NEEDS_EXTERNAL_DNS: Localized = Localized(
    "brokers are advertised by names that each machine outside must resolve",
    "Broker 注册的是域名，集群外的每台机器都要能解析它们",
);

pub(super) const CONFIGURE_EXTERNAL_DNS: Localized = Localized(
    "see `rmq hosts`, or tell the DNS server that these machines ask",
    "见 `rmq hosts`，或在这些机器所用的 DNS 服务器中添加",
);
