//! All labels of the diagram, in English and in Chinese.

use crate::i18n::Localized;

pub(super) const TITLE: Localized = Localized("Map of the RocketMQ cluster {}", "RocketMQ 集群 {} 的拓扑图");
pub(super) const KUBERNETES: Localized = Localized("Kubernetes", "Kubernetes");
pub(super) const VERSION_AND_NAMESPACE: Localized =
    Localized("RocketMQ {} in namespace {}", "RocketMQ {}，命名空间 {}");

pub(super) const NAMESPACE_ONLY: Localized = Localized("RocketMQ in namespace {}", "RocketMQ，命名空间 {}");

pub(super) const REPLICAS_TOLERATE_MANY: Localized =
    Localized("{} replicas, tolerates {} brokers down", "{} 副本，可容忍 {} 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_ONE: Localized =
    Localized("{} replicas, tolerates 1 broker down", "{} 副本，可容忍 1 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_NONE: Localized =
    Localized("{} replicas, no fault tolerance", "{} 副本，无容错能力");
pub(super) const REPLICAS_WITHOUT_FAILOVER: Localized = Localized("{} replicas, no failover", "{} 副本，无故障切换");
pub(super) const SINGLE_REPLICA: Localized = Localized("1 replica, no fault tolerance", "单副本，无容错能力");

/// The name of a node that the input does not name. The placeholder is its number.
pub(super) const NODE: Localized = Localized("node {}", "节点 {}");
pub(super) const SCHEDULER_PICKS_NODE: Localized = Localized("auto-scheduled", "自动调度");
pub(super) const SCHEDULER_PICKS_NODES: Localized = Localized("one or more, auto-scheduled", "一个或多个，自动调度");
pub(super) const MORE_NODES: Localized = Localized("{} more nodes", "另外 {} 个节点");
pub(super) const NODE_COUNT: Localized = Localized("{} nodes", "{} 个节点");
pub(super) const ZONE: Localized = Localized("zone {}", "可用区 {}");
pub(super) const EXAMPLE_ZONE: Localized = Localized("example zone {}", "示例可用区 {}");
pub(super) const EXAMPLE_ZONES_NOTE: Localized =
    Localized("Your nodes' actual zones may differ", "节点实际所在的可用区可能与此不同");
pub(super) const ZONE_COUNT: Localized = Localized("{} zones", "{} 个可用区");
pub(super) const MORE_ZONES: Localized = Localized("{} more zones", "另外 {} 个可用区");
pub(super) const ANY_NODE: Localized = Localized("On any node", "任意节点");
pub(super) const EXPOSED_PORT: Localized = Localized("external port", "对外开放的端口");

pub(super) const NAME_SERVERS: Localized = Localized("Name servers: route discovery", "NameServer：路由发现");
pub(super) const NAME_SERVERS_WITH_CONTROLLERS: Localized =
    Localized("Name servers: route discovery and master election", "NameServer：路由发现，选举主 Broker");
pub(super) const CONTROLLERS: Localized = Localized("Controllers: master election", "控制器：选举主 Broker");

pub(super) const MODE_DLEDGER: Localized =
    Localized("Brokers: Raft replication (DLedger)", "Broker：Raft 复制（DLedger）");
pub(super) const MODE_CONTROLLER: Localized =
    Localized("Brokers: replicated, with an elected master", "Broker：主从复制，主 Broker 由选举产生");
pub(super) const MODE_REPLICATED: Localized =
    Localized("Brokers: replicated, the first is always the master", "Broker：主从复制，第一个固定为主 Broker");
pub(super) const WORST_CASE_FAILOVER: Localized =
    Localized("Worst case: the master fails and a replica is promoted", "最坏情况：主 Broker 故障，由副本接替");
pub(super) const WAS_MASTER: Localized = Localized("old master", "原主 Broker");
pub(super) const NEW_MASTER: Localized = Localized("new master", "新主 Broker");
pub(super) const WAS_LEADER: Localized = Localized("old leader", "原 Leader");
pub(super) const NEW_LEADER: Localized = Localized("new leader", "新 Leader");
pub(super) const MODE_STANDALONE: Localized =
    Localized("Brokers: standalone, no replication", "Broker：独立运行，无复制");
/// The title of the broker row if the replication mode is unknown or differs between groups.
pub(super) const MODE_UNKNOWN: Localized = Localized("Brokers: message storage", "Broker：消息存储");
pub(super) const BROKER_GROUP_COUNT: Localized =
    Localized("{} broker groups, each with one broker per node", "{} 个 Broker 组，每组在每个节点上各有一个");
pub(super) const STANDALONE_GROUPS: Localized =
    Localized("{} standalone brokers, no replication", "{} 个独立的 Broker，无复制");
pub(super) const BROKER_COUNT: Localized = Localized("{} brokers", "{} 个 Broker");

/// The storage label of a broker with a PVC. The placeholder is the size.
pub(super) const VOLUME: Localized = Localized("{} volume", "{} 卷");
/// The storage label of a broker with a `local` or `hostPath` volume. The placeholder is the size.
pub(super) const DIRECTORY: Localized = Localized("{} directory", "{} 目录");
pub(super) const EPHEMERAL: Localized = Localized("ephemeral", "临时");
/// Follows a broker's storage label. The placeholder is the memory request.
pub(super) const MEMORY: Localized = Localized(", {} memory", "，{} 内存");

pub(super) const OUTSIDE: Localized = Localized("Outside Kubernetes", "Kubernetes 之外");
pub(super) const OTHER_CLUSTER: Localized = Localized("In another Kubernetes cluster", "另一个 Kubernetes 集群");
pub(super) const SAME_NAMESPACE: Localized = Localized("In namespace {}", "命名空间 {} 内");
/// Replaces [`SAME_NAMESPACE`] if the input does not name the cluster's namespace.
pub(super) const SAME_NAMESPACE_UNNAMED: Localized = Localized("In the same namespace", "同一命名空间内");
pub(super) const OTHER_NAMESPACE: Localized = Localized("In other namespaces", "其他命名空间");

pub(super) const WORKS: Localized = Localized("works", "可以连通");
pub(super) const MAY_WORK: Localized = Localized("may work", "不确定能否连通");
/// The verdict for a client that can connect once one broker DNS name is configured.
pub(super) const WORKS_WITH_NAME: Localized = Localized("works once 1 name resolves", "1 个名称能解析后可以连通");
/// The verdict for a client that can connect once this many broker DNS names are configured.
pub(super) const WORKS_WITH_NAMES: Localized = Localized("works once {} names resolve", "{} 个名称能解析后可以连通");
pub(super) const UNREACHABLE: Localized = Localized("unreachable", "未开放");

pub(super) const NODE_FAILED: Localized = Localized("down", "已宕机");
pub(super) const PRODUCERS_STOP: Localized = Localized("cannot send until recovery", "写入停止，直到恢复");
pub(super) const MAY_DISCONNECT: Localized = Localized("may disconnect until recovery", "可能中断，直到恢复");
/// The verdict for a client if the node addresses in the values are only examples.
pub(super) const NEEDS_REAL_NODES: Localized = Localized("works once you set real nodes", "填写自己的节点后可以连通");
pub(super) const FAILS_WITH_CODE: Localized = Localized("unreachable: {}", "无法连通：{}");
pub(super) const NAME_SERVERS_NOT_EXPOSED: Localized =
    Localized("name servers are not exposed", "NameServer 未对外开放");
pub(super) const HAS_ERRORS: Localized = Localized("reachable, but errors remain", "网络可达，但仍有错误");
pub(super) const RESUMES_AFTER_PAUSE: Localized = Localized("resumes after a pause", "中断一段时间后恢复");
/// The placeholders are the median and the maximum measured failover pause, in seconds.
pub(super) const MEASURED_PAUSE: Localized = Localized("resumes in {} s, at most {} s", "约 {} 秒后恢复，最多 {} 秒");

pub(super) const NAME_SERVERS_BY_DNS: Localized = Localized("finds name servers by DNS", "通过域名查询 NameServer");
pub(super) const NAME_SERVERS_AT_NODES: Localized =
    Localized("queries name servers via nodes", "通过节点地址查询 NameServer");
pub(super) const NAME_SERVERS_AT_LOAD_BALANCER: Localized =
    Localized("queries name servers via load balancer", "通过负载均衡器查询 NameServer");
pub(super) const BROKERS_BY_SERVICE: Localized = Localized("reaches brokers by Service", "通过 Service 连接 Broker");
pub(super) const BROKERS_BY_POD: Localized = Localized("reaches brokers by Pod DNS", "通过 Pod 域名连接 Broker");
pub(super) const BROKERS_AT_NODES: Localized = Localized("reaches brokers via nodes", "通过节点地址连接 Broker");
pub(super) const BROKERS_AT_LOAD_BALANCERS: Localized =
    Localized("reaches brokers via load balancers", "通过负载均衡器连接 Broker");
pub(super) const BROKERS_VIA_HOSTS_FILE: Localized =
    Localized("broker names need hosts file or DNS entries", "hosts 或 DNS 能解析后可连接 Broker");
pub(super) const BROKERS_VIA_REMOTE_DNS: Localized =
    Localized("broker names need CoreDNS entries in that cluster", "该集群的 CoreDNS 能解析后可连接 Broker");
pub(super) const BROKERS_VIA_CLUSTER_DNS: Localized =
    Localized("broker names need CoreDNS entries", "CoreDNS 能解析后可连接 Broker");
pub(super) const PROXIES_AT_NODES: Localized = Localized("reaches proxies via nodes", "通过节点地址连接 Proxy");
pub(super) const PROXIES_AT_LOAD_BALANCER: Localized =
    Localized("reaches proxies via load balancer", "通过负载均衡器连接 Proxy");
pub(super) const PROXIES_TO_BROKERS: Localized = Localized("proxies forward to brokers", "由 Proxy 与 Broker 通信");
pub(super) const NOT_EXPOSED: Localized = Localized("set external.type to expose", "设置 external.type 之后开放");
pub(super) const INTERNAL_ADDRESSES: Localized =
    Localized("brokers advertise in-cluster addresses", "Broker 注册的地址只有 Pod 能访问");
pub(super) const NO_LOAD_BALANCER_ADDRESS: Localized =
    Localized("needs load balancer addresses", "需要负载均衡器的地址");
