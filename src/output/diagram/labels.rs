//! All labels of the diagram, in English and in Chinese.

use crate::i18n::Said;

pub(super) const TITLE: Said = Said("Map of the RocketMQ cluster {}", "RocketMQ 集群 {} 的拓扑图");
pub(super) const KUBERNETES: Said = Said("Kubernetes", "Kubernetes");
pub(super) const VERSION_AND_NAMESPACE: Said = Said("RocketMQ {} in namespace {}", "RocketMQ {}，命名空间 {}");

pub(super) const NAMESPACE_ONLY: Said = Said("RocketMQ in namespace {}", "RocketMQ，命名空间 {}");

pub(super) const REPLICAS: Said = Said("{} message copies, {} brokers may fail", "消息 {} 份，允许 {} 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_ONE: Said =
    Said("{} message copies, one broker may fail", "消息 {} 份，允许 1 个 Broker 故障");
pub(super) const REPLICAS_TOLERATE_NONE: Said =
    Said("{} message copies, no broker may fail", "消息 {} 份，不允许 Broker 故障");
pub(super) const REPLICAS_WITHOUT_FAILOVER: Said = Said("{} message copies, no failover", "消息 {} 份，不自动切换");
pub(super) const SINGLE_REPLICA: Said = Said("one message copy, no broker may fail", "消息仅 1 份，不允许 Broker 故障");

pub(super) const NODE: Said = Said("node {}", "节点 {}");
pub(super) const UNNAMED_NODE: Said = Said("Kubernetes picks", "由 Kubernetes 选择");
pub(super) const UNNAMED_NODES: Said = Said("or several, as Kubernetes picks", "也可能是多个，由 Kubernetes 选择");
pub(super) const MORE_NODES: Said = Said("{} more nodes", "另外 {} 个节点");
pub(super) const ANY_NODE: Said = Said("On any node", "任意节点");
pub(super) const EXPOSED_PORT: Said = Said("port open outside", "对外开放的端口");

pub(super) const NAME_SERVERS: Said = Said("Name servers list the brokers", "NameServer 记录 Broker 的位置");
pub(super) const NAME_SERVERS_WITH_CONTROLLERS: Said =
    Said("Name servers list the brokers and elect their masters", "NameServer 记录 Broker 的位置，并选举主 Broker");
pub(super) const CONTROLLERS: Said = Said("Controllers elect the masters", "控制器选举主 Broker");

pub(super) const MODE_DLEDGER: Said =
    Said("Brokers keep the messages, equal by Raft", "Broker 保存消息，以 Raft 保持一致");
pub(super) const MODE_CONTROLLER: Said =
    Said("Brokers keep the messages, one is elected as master", "Broker 保存消息，其中一个被选为主 Broker");
pub(super) const MODE_REPLICATED: Said =
    Said("Brokers keep the messages, the first one is the master", "Broker 保存消息，第一个始终是主 Broker");
pub(super) const WORST_CASE_FAILOVER: Said =
    Said("At worst it is the master that dies: another one takes over", "最坏的情况是主 Broker 故障：由另一个接管");
pub(super) const WAS_MASTER: Said = Said("was master", "原主 Broker");
pub(super) const NEW_MASTER: Said = Said("new master", "新主 Broker");
pub(super) const WAS_LEADER: Said = Said("was leader", "原 Leader");
pub(super) const NEW_LEADER: Said = Said("new leader", "新 Leader");
pub(super) const MODE_STANDALONE: Said = Said("Brokers keep the messages, each alone", "Broker 保存消息，各自独立");
pub(super) const MODE_UNKNOWN: Said = Said("Brokers keep the messages", "Broker 保存消息");
pub(super) const GROUPS: Said =
    Said("{} broker groups, one broker of each on every node", "{} 个 Broker 组，每组在每个节点上各有一个");
pub(super) const STANDALONE_GROUPS: Said =
    Said("{} brokers keep the messages, each alone", "{} 个 Broker 保存消息，各自独立");
pub(super) const BROKERS: Said = Said("{} brokers", "{} 个 Broker");

pub(super) const VOLUME: Said = Said("{} volume", "{} 卷");
pub(super) const DIRECTORY: Said = Said("{} folder", "{} 目录");
pub(super) const EPHEMERAL: Said = Said("nothing kept", "不保留");
pub(super) const MEMORY: Said = Said(", {} memory", "，{} 内存");

pub(super) const OUTSIDE: Said = Said("Outside Kubernetes", "Kubernetes 之外");
pub(super) const OTHER_CLUSTER: Said = Said("In another Kubernetes cluster", "另一个 Kubernetes 集群");
pub(super) const SAME_NAMESPACE: Said = Said("In namespace {}", "命名空间 {} 内");
pub(super) const SAME_UNKNOWN_NAMESPACE: Said = Said("In their own namespace", "同一命名空间内");
pub(super) const OTHER_NAMESPACE: Said = Said("In other namespaces", "其他命名空间");

pub(super) const WORKS: Said = Said("works", "可以连通");
pub(super) const MAY_WORK: Said = Said("may work", "不确定能否连通");
pub(super) const WORKS_WITH_NAME: Said = Said("works once one name resolves", "1 个名称能解析后可以连通");
pub(super) const WORKS_WITH_NAMES: Said = Said("works once {} names resolve", "{} 个名称能解析后可以连通");
pub(super) const CLOSED: Said = Said("closed", "未开放");

pub(super) const NODE_FAILED: Said = Said("off", "已关闭");
pub(super) const PRODUCERS_STOP: Said = Said("sending stops until it is back", "写入停止，直到恢复");
pub(super) const MAY_DISCONNECT: Said = Said("may be cut off until it is back", "可能中断，直到恢复");
pub(super) const NEEDS_REAL_NODES: Said = Said("works once you give your own nodes", "填写自己的节点后可以连通");
pub(super) const BROKEN: Said = Said("does not work: {}", "无法连通：{}");
pub(super) const SERVERS_NOT_EXPOSED: Said = Said("the name servers are not open outside", "NameServer 未对外开放");
pub(super) const HAS_ERRORS: Said = Said("the way is there, but errors remain", "网络可达，但仍有错误");
pub(super) const PAUSE: Said = Said("resumes after a pause", "中断一段时间后恢复");
pub(super) const MEASURED_PAUSE: Said = Said("goes on after {} s, at most {}", "约 {} 秒后恢复，最多 {} 秒");

pub(super) const SERVERS_BY_NAME: Said = Said("asks name servers by name", "通过域名查询 NameServer");
pub(super) const SERVERS_AT_NODES: Said = Said("asks name servers at node addresses", "通过节点地址查询 NameServer");
pub(super) const SERVERS_AT_LOAD_BALANCER: Said =
    Said("asks name servers at their load balancer", "通过负载均衡器查询 NameServer");
pub(super) const BROKERS_BY_SERVICE: Said = Said("reaches brokers by Service", "通过 Service 连接 Broker");
pub(super) const BROKERS_BY_POD: Said = Said("reaches brokers by Pod name", "通过 Pod 域名连接 Broker");
pub(super) const BROKERS_AT_NODES: Said = Said("reaches brokers at node addresses", "通过节点地址连接 Broker");
pub(super) const BROKERS_AT_LOAD_BALANCERS: Said =
    Said("reaches brokers at their load balancers", "通过负载均衡器连接 Broker");
pub(super) const BROKERS_IN_HOSTS: Said =
    Said("reaches brokers once hosts files or DNS know them", "hosts 或 DNS 能解析后可连接 Broker");
pub(super) const BROKERS_IN_OTHER_DNS: Said =
    Said("reaches brokers once the CoreDNS there knows them", "该集群的 CoreDNS 能解析后可连接 Broker");
pub(super) const BROKERS_IN_DNS: Said =
    Said("reaches brokers once CoreDNS knows them", "CoreDNS 能解析后可连接 Broker");
pub(super) const PROXIES_AT_NODES: Said = Said("reaches proxies at node addresses", "通过节点地址连接 Proxy");
pub(super) const PROXIES_AT_LOAD_BALANCER: Said =
    Said("reaches proxies at their load balancer", "通过负载均衡器连接 Proxy");
pub(super) const PROXIES_TO_BROKERS: Said = Said("which speak with the brokers", "由 Proxy 与 Broker 通信");
pub(super) const NOT_EXPOSED: Said = Said("opens once external.type is set", "设置 external.type 之后开放");
pub(super) const INTERNAL_ADDRESSES: Said =
    Said("brokers tell addresses that only Pods reach", "Broker 注册的地址只有 Pod 能访问");
pub(super) const NO_LOAD_BALANCER_ADDRESS: Said =
    Said("once the load balancers have addresses", "负载均衡器有地址之后");
