//! The reasons why a client can or cannot connect, and the remedies.

use crate::i18n::Said;

pub(super) const PODS: Said = Said(
    "clients are told the addresses of Pods, which Pods reach",
    "客户端得到的是 Pod 的地址，集群内的 Pod 可以连接",
);

pub(super) const ONLY_PODS: Said = Said(
    "clients are told addresses that only Pods of this Kubernetes cluster reach",
    "客户端得到的地址只有本 Kubernetes 集群中的 Pod 才能连接",
);

pub(super) const LINT_SAYS: Said =
    Said("`rmq lint` says what to change in these manifests", "`rmq lint` 会指出这些清单中需要修改的地方");

pub(super) const NODES: Said = Said(
    "brokers are advertised by the addresses of nodes; for `NODE`, put in that of a node",
    "Broker 注册的是节点地址；请把 `NODE` 换成节点的地址",
);

pub(super) const SERVERS_INSIDE: Said =
    Said("the name servers have no fixed port outside", "NameServer 没有对集群外开放的固定端口");

pub(super) const OPEN_SERVERS: Said = Said(
    "give their Service `type: NodePort` and a `nodePort`, or `type: LoadBalancer`",
    "把它们的 Service 设为 `type: NodePort` 并指定 `nodePort`，或设为 `type: LoadBalancer`",
);

pub(super) const UNTOLD: Said = Said(
    "it depends on the address that brokers tell clients, and these manifests do not show it",
    "取决于 Broker 告诉客户端的地址，而这些清单中看不到该地址",
);

pub(super) const LOOK_PORT_UP: Said = Said(
    "Kubernetes chooses `PORT`, the node port of the name servers: `kubectl get services` shows it, and it must be let through too",
    "NameServer 的节点端口 `PORT` 由 Kubernetes 分配：用 `kubectl get services` 查看，该端口也需要放行",
);

pub(super) const FULL_NAMES: Said = Said(
    "brokers are advertised by the full names of their Pods, which the cluster DNS knows",
    "Broker 注册的是 Pod 的完整域名，集群 DNS 可以直接解析",
);

pub(super) const NO_PROXY: Said =
    Said("there are no proxies, and brokers do not speak gRPC", "没有启用 Proxy，而 Broker 不支持 gRPC");

pub(super) const HAVE_PROXIES: Said = Said("set `proxy.enabled: true`", "设置 `proxy.enabled: true`");

pub(super) const ANY_PROXY: Said = Said(
    "any proxy serves any client, and their Service leads to one",
    "任意一个 Proxy 都能服务所有客户端，Service 会转到其中一个",
);

pub(super) const ANY_WAY: Said = Said(
    "this address leads to the proxies, and any of them serves any client",
    "客户端经由 Proxy 连接，任意一个 Proxy 都能服务所有客户端",
);

pub(super) const ONLY_PROXIES: Said = Said(
    "this address leads to the proxies, not to brokers: for the Java clients of RocketMQ 5 that is enough, for the Go client it is not",
    "客户端经由 Proxy 连接：RocketMQ 5 的 Java 客户端可用，Go 客户端不可用",
);

pub(super) const PROXIES_INSIDE: Said = Said("the proxies have no port outside", "Proxy 没有对集群外开放端口");

pub(super) const OPEN_PROXIES: Said = Said(
    "set `proxy.service: NodePort`, and `proxy.address` to that of a node; or set `proxy.service: LoadBalancer`, and give its address",
    "设置 `proxy.service: NodePort`，并把 `proxy.address` 设为某个节点的地址；或设置 `proxy.service: LoadBalancer`，并填写它的地址",
);

pub(super) const NAMES_OF_THIS_CLUSTER: Said = Said(
    "brokers are advertised by names that only this Kubernetes cluster knows, and their Pods have no port outside",
    "Broker 注册的是集群内部域名，集群外无法解析，也没有开放端口",
);

pub(super) const GIVE_NODE_PORTS: Said = Said(
    "set `external.type: nodePort` and give the `nodes` with their addresses, or set `external.type: loadBalancer`",
    "设置 `external.type: nodePort`，并在 `nodes` 中填写节点及其地址；或设置 `external.type: loadBalancer`",
);

pub(super) const ADDRESSES_FOR_PODS: Said = Said(
    "brokers are advertised at node addresses, and Pods can reach those too",
    "Broker 注册的是节点地址，Pod 也能访问",
);

pub(super) const BALANCERS_FOR_PODS: Said = Said(
    "brokers are advertised at their load balancers, and Pods can reach those too",
    "Broker 注册的是负载均衡器地址，Pod 也能访问",
);

pub(super) const BALANCERS: Said =
    Said("brokers are advertised by their load balancers", "Broker 注册的是负载均衡器地址");

pub(super) const BALANCERS_UNKNOWN: Said = Said(
    "the load balancers of the brokers have no addresses in the values yet",
    "values 中还没有填写 Broker 负载均衡器的地址",
);

pub(super) const GIVE_BALANCERS: Said = Said(
    "apply, and write the addresses that `kubectl get services` shows into `external.loadBalancer.addresses`",
    "先部署，再把 `kubectl get services` 显示的地址写入 `external.loadBalancer.addresses`",
);

pub(super) const ADDRESSES: Said = Said(
    "brokers are advertised by the addresses of nodes, as the values give them",
    "Broker 注册的是 values 中填写的节点地址",
);

pub(super) const NAMES_OF_SERVICES: Said = Said(
    "brokers are advertised by the names of Services of this namespace, which Pods here find by their search list",
    "Broker 注册的是本命名空间中 Service 的短名称，这里的 Pod 可以直接解析",
);

pub(super) const CLUSTER_DNS: Said = Said(
    "brokers are advertised by names that the cluster DNS must be told of",
    "Broker 注册的是域名，需要先让集群 DNS 能解析它们",
);

pub(super) const TELL_CLUSTER_DNS: Said = Said(
    "see `rmq coredns merge`, or `rmq coredns custom` for what a distribution has for it",
    "见 `rmq coredns merge`；Kubernetes 发行版自带的方式见 `rmq coredns custom`",
);

pub(super) const OTHER_DNS: Said = Said(
    "brokers are advertised by names that the DNS of the other Kubernetes cluster must be told of",
    "Broker 注册的是域名，需要先让另一个 Kubernetes 集群的 DNS 能解析它们",
);

pub(super) const TELL_OTHER_DNS: Said = Said(
    "see `rmq coredns merge --strategy hosts`; Services, as `rewrite` wants them, are not there",
    "见 `rmq coredns merge --strategy hosts`；`rewrite` 所需的 Service 不在那个集群中",
);

pub(super) const EVERY_MACHINE: Said = Said(
    "brokers are advertised by names that each machine outside must resolve",
    "Broker 注册的是域名，集群外的每台机器都要能解析它们",
);

pub(super) const TELL_EVERY_MACHINE: Said = Said(
    "see `rmq hosts`, or tell the DNS server that these machines ask",
    "见 `rmq hosts`，或在这些机器所用的 DNS 服务器中添加",
);
