//! All labels of the diagram, in English and in Chinese.

use crate::i18n::Localized;

pub(super) const TITLE: Localized = Localized("Map of the RocketMQ cluster {}", "RocketMQ 集群 {} 的拓扑图");
pub(super) const KUBERNETES: Localized = Localized("Kubernetes", "Kubernetes");
pub(super) const VERSION_AND_NAMESPACE: Localized =
    Localized("RocketMQ {} in namespace {}", "RocketMQ {}，命名空间 {}");

pub(super) const NAMESPACE_ONLY: Localized = Localized("RocketMQ in namespace {}", "RocketMQ，命名空间 {}");

pub(super) const REPLICAS_TOLERATE_MANY: Localized =
    Localized("{} message copies, {} brokers may fail", "消息 {} 份，允许 {} 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_ONE: Localized =
    Localized("{} message copies, one broker may fail", "消息 {} 份，允许 1 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_NONE: Localized =
    Localized("{} message copies, no broker may fail", "消息 {} 份，不允许 Broker 故障");
pub(super) const REPLICAS_WITHOUT_FAILOVER: Localized =
    Localized("{} message copies, no failover", "消息 {} 份，不自动切换");
pub(super) const SINGLE_REPLICA: Localized =
    Localized("one message copy, no broker may fail", "消息仅 1 份，不允许 Broker 故障");

pub(super) const NODE: Localized = Localized("node {}", "节点 {}");
pub(super) const SCHEDULER_PICKS_NODE: Localized = Localized("Kubernetes picks", "由 Kubernetes 选择");
pub(super) const SCHEDULER_PICKS_NODES: Localized =
    Localized("or several, as Kubernetes picks", "也可能是多个，由 Kubernetes 选择");
pub(super) const MORE_NODES: Localized = Localized("{} more nodes", "另外 {} 个节点");
pub(super) const ANY_NODE: Localized = Localized("On any node", "任意节点");
pub(super) const EXPOSED_PORT: Localized = Localized("port open outside", "对外开放的端口");

pub(super) const NAME_SERVERS: Localized = Localized("Name servers list the brokers", "NameServer 记录 Broker 的位置");
pub(super) const NAME_SERVERS_WITH_CONTROLLERS: Localized = Localized(
    "Name servers list the brokers and elect their masters",
    "NameServer 记录 Broker 的位置，并选举主 Broker",
);
pub(super) const CONTROLLERS: Localized = Localized("Controllers elect the masters", "控制器选举主 Broker");

pub(super) const MODE_DLEDGER: Localized =
    Localized("Brokers keep the messages, equal by Raft", "Broker 保存消息，以 Raft 保持一致");
pub(super) const MODE_CONTROLLER: Localized =
    Localized("Brokers keep the messages, one is elected as master", "Broker 保存消息，其中一个被选为主 Broker");
pub(super) const MODE_REPLICATED: Localized =
    Localized("Brokers keep the messages, the first one is the master", "Broker 保存消息，第一个始终是主 Broker");
pub(super) const WORST_CASE_FAILOVER: Localized = Localized(
    "At worst it is the master that dies: another one takes over",
    "最坏的情况是主 Broker 故障：由另一个接管",
);
pub(super) const WAS_MASTER: Localized = Localized("was master", "原主 Broker");
pub(super) const NEW_MASTER: Localized = Localized("new master", "新主 Broker");
pub(super) const WAS_LEADER: Localized = Localized("was leader", "原 Leader");
pub(super) const NEW_LEADER: Localized = Localized("new leader", "新 Leader");
pub(super) const MODE_STANDALONE: Localized =
    Localized("Brokers keep the messages, each alone", "Broker 保存消息，各自独立");
pub(super) const MODE_UNKNOWN: Localized = Localized("Brokers keep the messages", "Broker 保存消息");
pub(super) const BROKER_GROUP_COUNT: Localized =
    Localized("{} broker groups, one broker of each on every node", "{} 个 Broker 组，每组在每个节点上各有一个");
pub(super) const STANDALONE_GROUPS: Localized =
    Localized("{} brokers keep the messages, each alone", "{} 个 Broker 保存消息，各自独立");
pub(super) const BROKER_COUNT: Localized = Localized("{} brokers", "{} 个 Broker");

pub(super) const VOLUME: Localized = Localized("{} volume", "{} 卷");
pub(super) const DIRECTORY: Localized = Localized("{} folder", "{} 目录");
pub(super) const EPHEMERAL: Localized = Localized("nothing kept", "不保留");
pub(super) const MEMORY: Localized = Localized(", {} memory", "，{} 内存");

pub(super) const OUTSIDE: Localized = Localized("Outside Kubernetes", "Kubernetes 之外");
pub(super) const OTHER_CLUSTER: Localized = Localized("In another Kubernetes cluster", "另一个 Kubernetes 集群");
pub(super) const SAME_NAMESPACE: Localized = Localized("In namespace {}", "命名空间 {} 内");
/// Replaces [`SAME_NAMESPACE`] if the input does not name the cluster's namespace.
pub(super) const SAME_NAMESPACE_UNNAMED: Localized = Localized("In their own namespace", "同一命名空间内");
pub(super) const OTHER_NAMESPACE: Localized = Localized("In other namespaces", "其他命名空间");

pub(super) const WORKS: Localized = Localized("works", "可以连通");
pub(super) const MAY_WORK: Localized = Localized("may work", "不确定能否连通");
pub(super) const WORKS_WITH_NAME: Localized = Localized("works once one name resolves", "1 个名称能解析后可以连通");
pub(super) const WORKS_WITH_NAMES: Localized = Localized("works once {} names resolve", "{} 个名称能解析后可以连通");
pub(super) const UNREACHABLE: Localized = Localized("closed", "未开放");

pub(super) const NODE_FAILED: Localized = Localized("off", "已关闭");
pub(super) const PRODUCERS_STOP: Localized = Localized("sending stops until it is back", "写入停止，直到恢复");
pub(super) const MAY_DISCONNECT: Localized = Localized("may be cut off until it is back", "可能中断，直到恢复");
pub(super) const NEEDS_REAL_NODES: Localized =
    Localized("works once you give your own nodes", "填写自己的节点后可以连通");
pub(super) const FAILS_WITH_CODE: Localized = Localized("does not work: {}", "无法连通：{}");
pub(super) const NAME_SERVERS_NOT_EXPOSED: Localized =
    Localized("the name servers are not open outside", "NameServer 未对外开放");
pub(super) const HAS_ERRORS: Localized = Localized("the way is there, but errors remain", "网络可达，但仍有错误");
pub(super) const RESUMES_AFTER_PAUSE: Localized = Localized("resumes after a pause", "中断一段时间后恢复");
pub(super) const MEASURED_PAUSE: Localized = Localized("goes on after {} s, at most {}", "约 {} 秒后恢复，最多 {} 秒");

pub(super) const NAME_SERVERS_BY_DNS: Localized = Localized("asks name servers by name", "通过域名查询 NameServer");
pub(super) const NAME_SERVERS_AT_NODES: Localized =
    Localized("asks name servers at node addresses", "通过节点地址查询 NameServer");
pub(super) const NAME_SERVERS_AT_LOAD_BALANCER: Localized =
    Localized("asks name servers at their load balancer", "通过负载均衡器查询 NameServer");
pub(super) const BROKERS_BY_SERVICE: Localized = Localized("reaches brokers by Service", "通过 Service 连接 Broker");
pub(super) const BROKERS_BY_POD: Localized = Localized("reaches brokers by Pod name", "通过 Pod 域名连接 Broker");
pub(super) const BROKERS_AT_NODES: Localized =
    Localized("reaches brokers at node addresses", "通过节点地址连接 Broker");
pub(super) const BROKERS_AT_LOAD_BALANCERS: Localized =
    Localized("reaches brokers at their load balancers", "通过负载均衡器连接 Broker");
pub(super) const BROKERS_VIA_HOSTS_FILE: Localized =
    Localized("reaches brokers once hosts files or DNS know them", "hosts 或 DNS 能解析后可连接 Broker");
pub(super) const BROKERS_VIA_REMOTE_DNS: Localized =
    Localized("reaches brokers once the CoreDNS there knows them", "该集群的 CoreDNS 能解析后可连接 Broker");
pub(super) const BROKERS_VIA_CLUSTER_DNS: Localized =
    Localized("reaches brokers once CoreDNS knows them", "CoreDNS 能解析后可连接 Broker");
pub(super) const PROXIES_AT_NODES: Localized = Localized("reaches proxies at node addresses", "通过节点地址连接 Proxy");
pub(super) const PROXIES_AT_LOAD_BALANCER: Localized =
    Localized("reaches proxies at their load balancer", "通过负载均衡器连接 Proxy");
pub(super) const PROXIES_TO_BROKERS: Localized = Localized("which speak with the brokers", "由 Proxy 与 Broker 通信");
pub(super) const NOT_EXPOSED: Localized = Localized("opens once external.type is set", "设置 external.type 之后开放");
pub(super) const INTERNAL_ADDRESSES: Localized =
    Localized("brokers tell addresses that only Pods reach", "Broker 注册的地址只有 Pod 能访问");
pub(super) const NO_LOAD_BALANCER_ADDRESS: Localized =
    Localized("once the load balancers have addresses", "负载均衡器有地址之后");
