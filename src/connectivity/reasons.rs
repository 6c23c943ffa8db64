//! The messages that explain why clients cannot connect, each with a suggested fix.

use crate::clients::connectivity::ObstacleReason;
use crate::i18n::Localized;

pub(super) const POLICY_DENIES: ObstacleReason = ObstacleReason {
    text: Localized(
        "a NetworkPolicy isolates the Pods, and no rule in the input allows these clients",
        "NetworkPolicy 隔离了相关 Pod，且输入中没有规则放行这些客户端",
    ),
    remedy: Some(Localized(
        "add a rule that allows these clients on the ports that `rmq addresses` lists; in values, list them in \
         `networkPolicy.clients`",
        "添加规则，对这些客户端放行 `rmq addresses` 列出的端口；使用 values 时，请把它们写入 `networkPolicy.clients`",
    )),
};

/// A NetworkPolicy allows only some clients. The report lists those clients together with this text.
pub(super) const POLICY_RESTRICTS: ObstacleReason = ObstacleReason {
    text: Localized("a NetworkPolicy allows only these clients", "NetworkPolicy 只放行这些客户端"),
    remedy: None,
};

/// A policy selects the Pods, but the input does not determine whether it allows the connection.
pub(super) const POLICY_MAY_DENY: ObstacleReason = ObstacleReason {
    text: Localized(
        "a network policy applies, and its effect depends on labels, addresses or the network plugin",
        "存在网络策略，其效果取决于标签、地址或网络插件",
    ),
    remedy: Some(Localized("test the connections below from a client", "请在客户端上测试下列连接")),
};

pub(super) const POLICY_BETWEEN_COMPONENTS: ObstacleReason = ObstacleReason {
    text: Localized(
        "a network policy may deny a connection between RocketMQ's components",
        "网络策略可能拒绝 RocketMQ 组件之间的连接",
    ),
    remedy: Some(Localized(
        "allow DNS and the ports that `rmq addresses` lists between the components",
        "在组件之间放行 DNS 以及 `rmq addresses` 列出的端口",
    )),
};

pub(super) const POLICY_BLOCKS_NAME_SERVERS: ObstacleReason = ObstacleReason {
    text: Localized(
        "a NetworkPolicy blocks brokers or proxies from reaching the name servers",
        "NetworkPolicy 使 Broker 或 Proxy 无法连接 NameServer",
    ),
    remedy: Some(Localized(
        "allow their DNS queries and their connections to the name servers",
        "放行它们的 DNS 查询以及到 NameServer 的连接",
    )),
};

pub(super) const SOURCE_RANGES_RESTRICT: ObstacleReason = ObstacleReason {
    text: Localized(
        "the load balancers accept only clients in `loadBalancerSourceRanges`",
        "负载均衡器只接受 `loadBalancerSourceRanges` 范围内的客户端",
    ),
    remedy: None,
};

pub(super) const SOURCE_RANGES_FOR_PODS: ObstacleReason = ObstacleReason {
    text: Localized(
        "Pods connect to brokers through load balancers, whose `loadBalancerSourceRanges` may exclude them",
        "Pod 经由负载均衡器连接 Broker，而 `loadBalancerSourceRanges` 可能不包含 Pod 的地址",
    ),
    remedy: Some(Localized(
        "check that the source ranges include the Pod and node CIDRs",
        "确认来源地址段包含 Pod 和节点的 CIDR",
    )),
};

pub(super) const EXTERNAL_TRAFFIC_LOCAL: ObstacleReason = ObstacleReason {
    text: Localized(
        "with `externalTrafficPolicy: Local`, a node port works only on nodes that run the Pod",
        "设置 `externalTrafficPolicy: Local` 后，节点端口只在运行该 Pod 的节点上可用",
    ),
    remedy: Some(Localized(
        "set `externalTrafficPolicy: Cluster`, or connect to the node that runs the Pod",
        "设置 `externalTrafficPolicy: Cluster`，或连接运行该 Pod 的节点",
    )),
};

pub(super) const INTERNAL_TRAFFIC_LOCAL: ObstacleReason = ObstacleReason {
    text: Localized(
        "with `internalTrafficPolicy: Local`, a Service works only for clients on a node that runs one of its Pods",
        "设置 `internalTrafficPolicy: Local` 后，只有与后端 Pod 同节点的客户端才能访问 Service",
    ),
    remedy: Some(Localized("set `internalTrafficPolicy: Cluster`", "设置 `internalTrafficPolicy: Cluster`")),
};

pub(super) const NO_SERVICE: ObstacleReason = ObstacleReason {
    text: Localized(
        "no Service in the input selects the Pods of this workload",
        "输入中没有 Service 选中该工作负载的 Pod",
    ),
    remedy: Some(Localized(
        "add a Service, or make its selector match the Pod labels",
        "添加 Service，或让其选择算符与 Pod 的标签一致",
    )),
};

pub(super) const WRONG_TARGET_PORT: ObstacleReason = ObstacleReason {
    text: Localized(
        "the Service does not forward the required TCP port to the port that the server listens on",
        "Service 没有把所需的 TCP 端口转发到服务端监听的端口",
    ),
    remedy: Some(Localized("correct `port` and `targetPort` in the Service", "修正 Service 的 `port` 和 `targetPort`")),
};

pub(super) const WRONG_EXTERNAL_PORT: ObstacleReason = ObstacleReason {
    text: Localized(
        "the Service does not expose the broker on the port that it advertises",
        "Service 没有在 Broker 注册的端口上暴露它",
    ),
    remedy: Some(Localized(
        "set `listenPort`, `port`, `targetPort` and any `nodePort` to the same number",
        "把 `listenPort`、`port`、`targetPort` 和 `nodePort`（如有）设为同一个端口",
    )),
};

pub(super) const NOT_EXPOSED: ObstacleReason = ObstacleReason {
    text: Localized(
        "the broker advertises an external address, but nothing in the input exposes it there",
        "Broker 注册的是集群外地址，但输入中没有对象在该地址上暴露它",
    ),
    remedy: Some(Localized(
        "select its Pod with a Service of type `NodePort` or `LoadBalancer`, or change `brokerIP1`",
        "用 `NodePort` 或 `LoadBalancer` 类型的 Service 选中其 Pod，或修改 `brokerIP1`",
    )),
};

pub(super) const BROKER_IP_MISMATCH: ObstacleReason = ObstacleReason {
    text: Localized(
        "`brokerIP1` differs from the IP address of the Service that exposes the broker",
        "`brokerIP1` 与暴露该 Broker 的 Service 的 IP 地址不一致",
    ),
    remedy: Some(Localized(
        "set `brokerIP1` to that address, unless NAT forwards one to the other",
        "除非两者之间有 NAT 转发，否则请把 `brokerIP1` 设为该地址",
    )),
};

pub(super) const SELECTS_OTHER_PODS: ObstacleReason = ObstacleReason {
    text: Localized(
        "the Service also selects other Pods, so some connections reach the wrong server",
        "Service 还选中了其他 Pod，部分连接会到达错误的服务端",
    ),
    remedy: Some(Localized("narrow the selector of the Service", "缩小 Service 选择算符的范围")),
};

pub(super) const SHARED_ADDRESS: ObstacleReason = ObstacleReason {
    text: Localized(
        "several brokers advertise the same address, so clients may reach the wrong one",
        "多个 Broker 注册了相同的地址，客户端可能连到错误的 Broker",
    ),
    remedy: Some(Localized(
        "set a distinct `brokerIP1` or `listenPort` for each broker",
        "为每个 Broker 设置不同的 `brokerIP1` 或 `listenPort`",
    )),
};

pub(super) const INVALID_ADDRESS: ObstacleReason = ObstacleReason {
    text: Localized(
        "`brokerIP1` is a loopback address or is not a valid host",
        "`brokerIP1` 是回环地址，或不是有效的主机名",
    ),
    remedy: Some(Localized(
        "set `brokerIP1` to the address that clients connect to, without a port",
        "把 `brokerIP1` 设为客户端连接的地址，不带端口",
    )),
};

pub(super) const UNRESOLVED_NAME: ObstacleReason = ObstacleReason {
    text: Localized(
        "no Service in the input resolves the name in `brokerIP1` to the Pod of that broker",
        "输入中没有 Service 把 `brokerIP1` 中的名称解析到该 Broker 的 Pod",
    ),
    remedy: Some(Localized(
        "check the name and selector of the Service, and `serviceName` in the StatefulSet",
        "检查 Service 的名称和选择算符，以及 StatefulSet 的 `serviceName`",
    )),
};

pub(super) const NOT_HEADLESS: ObstacleReason = ObstacleReason {
    text: Localized(
        "`brokerIP1` is a Pod name, and Kubernetes guarantees DNS records for Pods only with a headless Service",
        "`brokerIP1` 是 Pod 的域名，而 Kubernetes 只保证无头 Service 下的 Pod 有 DNS 记录",
    ),
    remedy: Some(Localized("set `clusterIP: None` in the Service", "在 Service 中设置 `clusterIP: None`")),
};

pub(super) const NAME_WITHOUT_NAMESPACE: ObstacleReason = ObstacleReason {
    text: Localized(
        "the name in `brokerIP1` has no namespace, so it resolves only in the namespace of the broker",
        "`brokerIP1` 中的名称不含命名空间，只能在 Broker 所在的命名空间中解析",
    ),
    remedy: Some(Localized("append `.NAMESPACE.svc` to the name", "在名称后加上 `.NAMESPACE.svc`")),
};

pub(super) const UNKNOWN_ADDRESS: ObstacleReason = ObstacleReason {
    text: Localized(
        "the input does not show which address the broker advertises",
        "无法从输入中确定 Broker 注册的地址",
    ),
    remedy: Some(Localized(
        "`mqadmin clusterList` shows the addresses of running brokers",
        "`mqadmin clusterList` 可列出运行中的 Broker 的地址",
    )),
};

pub(super) const UNKNOWN_PORT: ObstacleReason = ObstacleReason {
    text: Localized("the input does not show which port this server listens on", "无法从输入中确定该服务端监听的端口"),
    remedy: None,
};

pub(super) const NO_NAME_SERVER: ObstacleReason = ObstacleReason {
    text: Localized("the input contains no name server for this broker", "输入中没有该 Broker 所用的 NameServer"),
    remedy: Some(Localized("pass the manifests of the name servers too", "请同时提供 NameServer 的清单")),
};

pub(super) const NO_NAME_SERVER_LIST: ObstacleReason = ObstacleReason {
    text: Localized(
        "the input configures no name server address for this workload",
        "输入中没有为该工作负载配置 NameServer 地址",
    ),
    remedy: Some(Localized("set `namesrvAddr` or `NAMESRV_ADDR`", "设置 `namesrvAddr` 或 `NAMESRV_ADDR`")),
};

pub(super) const UNKNOWN_NAME_SERVER_LIST: ObstacleReason = ObstacleReason {
    text: Localized(
        "this workload's name server list refers to a variable that may be unset or left unexpanded",
        "该工作负载的 NameServer 列表引用了变量，而该变量可能未设置或不会被展开",
    ),
    remedy: Some(Localized(
        "set the variable in `env`, and refer to it as `$(NAME)`",
        "在 `env` 中设置该变量，并以 `$(NAME)` 的形式引用",
    )),
};

pub(super) const NAME_SERVERS_UNREACHABLE: ObstacleReason = ObstacleReason {
    text: Localized(
        "no address in this workload's name server list resolves to a name server",
        "该工作负载的 NameServer 列表中，没有地址能到达 NameServer",
    ),
    remedy: Some(Localized(
        "check `namesrvAddr`, and the name, selector and ports of the name server Service",
        "检查 `namesrvAddr`，以及 NameServer 的 Service 的名称、选择算符和端口",
    )),
};

pub(super) const NO_REPLICAS: ObstacleReason = ObstacleReason {
    text: Localized("a required workload has zero replicas", "必需的工作负载副本数为 0"),
    remedy: Some(Localized("set `replicas` to at least 1", "把 `replicas` 设为至少 1")),
};

pub(super) const NOT_READY: ObstacleReason = ObstacleReason {
    text: Localized("the status of a required workload shows no ready Pod", "必需的工作负载的状态显示没有就绪的 Pod"),
    remedy: Some(Localized("check its Pods with `kubectl get pods`", "用 `kubectl get pods` 检查其 Pod")),
};

pub(super) const NOT_RENDERED: ObstacleReason = ObstacleReason {
    text: Localized(
        "the values fail to render, so their Services and NetworkPolicies were not checked",
        "values 无法渲染，因此没有检查其中的 Service 和 NetworkPolicy",
    ),
    remedy: Some(Localized("fix the errors that `rmq render` reports", "修正 `rmq render` 报告的错误")),
};

pub(super) const INTERNAL_ADDRESS: ObstacleReason = ObstacleReason {
    text: Localized("the broker advertises an address that only Pods can reach", "Broker 注册的地址只有 Pod 才能访问"),
    remedy: Some(Localized(
        "expose every broker, and set its `brokerIP1` to that address",
        "暴露每个 Broker，并把其 `brokerIP1` 设为对应的地址",
    )),
};

pub(super) const CONTROLLERS_UNREACHABLE: ObstacleReason = ObstacleReason {
    text: Localized(
        "no address in `controllerAddr` resolves to a controller, so no master can be elected",
        "`controllerAddr` 中没有地址能到达控制器，因此无法选出主 Broker",
    ),
    remedy: Some(Localized(
        "check the name and selector of the controller Service",
        "检查控制器的 Service 的名称和选择算符",
    )),
};

pub(super) const HAS_NODE_DNS_POLICY: ObstacleReason = ObstacleReason {
    text: Localized(
        "Pods with `dnsPolicy: Default` use the node's DNS, which may not resolve the name servers",
        "设置了 `dnsPolicy: Default` 的 Pod 通过节点的 DNS 解析域名，可能无法解析 NameServer",
    ),
    remedy: Some(Localized("set `dnsPolicy: ClusterFirstWithHostNet`", "设置 `dnsPolicy: ClusterFirstWithHostNet`")),
};

pub(super) const USES_NODE_DNS: ObstacleReason = ObstacleReason {
    text: Localized(
        "Pods on the host network use the node's DNS, which may not resolve the name servers",
        "使用主机网络的 Pod 通过节点的 DNS 解析域名，可能无法解析 NameServer",
    ),
    remedy: Some(Localized("set `dnsPolicy: ClusterFirstWithHostNet`", "设置 `dnsPolicy: ClusterFirstWithHostNet`")),
};

pub(super) const POLICY_BLOCKS_BROKERS: ObstacleReason = ObstacleReason {
    text: Localized(
        "a NetworkPolicy blocks the proxies from reaching the brokers",
        "NetworkPolicy 使 Proxy 无法连接 Broker",
    ),
    remedy: Some(Localized("allow connections from the proxies to the brokers", "放行 Proxy 到 Broker 的连接")),
};

pub(super) const PARTIAL_NAME_SERVER_LIST: ObstacleReason = ObstacleReason {
    text: Localized(
        "the broker registers with only some name servers, so clients that query another one find no route",
        "Broker 只向部分 NameServer 注册，查询其他 NameServer 的客户端得不到路由",
    ),
    remedy: Some(Localized(
        "list every name server Pod in `namesrvAddr`",
        "在 `namesrvAddr` 中列出每个 NameServer Pod",
    )),
};

pub(super) const POLICY_DENIES_COMPONENTS: ObstacleReason = ObstacleReason {
    text: Localized(
        "a network policy denies a connection between RocketMQ's components",
        "网络策略拒绝了 RocketMQ 组件之间的连接",
    ),
    ..POLICY_BETWEEN_COMPONENTS
};

pub(super) const NO_REPLICATION: ObstacleReason = ObstacleReason {
    text: Localized(
        "every send fails: the master needs a replica, and none can connect to it",
        "所有发送都会失败：主 Broker 需要副本，但没有副本能连接它",
    ),
    remedy: Some(Localized(
        "allow the replication port between the brokers, and check their `brokerIP2`",
        "请在 Broker 之间放行复制端口，并检查它们的 `brokerIP2`",
    )),
};

pub(super) const NO_ELECTION: ObstacleReason = ObstacleReason {
    text: Localized(
        "every send fails: brokers cannot connect to the controllers, so no master is elected",
        "所有发送都会失败：Broker 无法连接控制器，因此选不出主 Broker",
    ),
    remedy: Some(Localized(
        "allow the controllers' port, and check `controllerAddr`",
        "请放行控制器的端口，并检查 `controllerAddr`",
    )),
};

pub(super) const BINDS_LOOPBACK: ObstacleReason = ObstacleReason {
    text: Localized(
        "`bindAddress` is a loopback address, so the server accepts no connection from other Pods",
        "`bindAddress` 是回环地址，服务端不接受来自其他 Pod 的连接",
    ),
    remedy: Some(Localized("remove `bindAddress`", "请删除 `bindAddress`")),
};

pub(super) const UNKNOWN_WORKLOAD: ObstacleReason = ObstacleReason {
    text: Localized(
        "a workload with RocketMQ's image has an unknown start script, and may run another server",
        "有工作负载使用 RocketMQ 镜像，但启动脚本未知，它可能运行着其他服务端",
    ),
    remedy: Some(Localized("add the ConfigMap with that script to the input", "请把包含该脚本的 ConfigMap 加入输入")),
};
