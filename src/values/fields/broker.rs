//! The brokers.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::common::{JVM_OPTIONS_FIELD, Workload, heap_field, limits_field, requests_field, resources_field};
use crate::k8s::Quantity;
use crate::values::schema::{Field, Kind, format};
use crate::values::{Acknowledge, AntiAffinity, OnConfigChange, PersistenceType, StringMap};

section! {
    /// The broker groups.
    Broker { #[serde(flatten)] workload: Workload };
    "groups" groups: u32 = Kind::count(1, 1, 10_000),
        "How many broker groups there are. More groups have more capacity: docs/guides/groups.md.",
        "Broker 组的数量。增加组可以扩容：见 docs/zh/guides/groups.md。";
    "replicas" replicas: u32 = Kind::count(3, 1, 9),
        "How many brokers a group has, each with every message. With three, one may fail. More make it safer, not \
         faster. With `mode: standalone` it is 1.",
        "每组的 Broker 数，每个都保存全部消息。3 个可以容忍 1 个故障；更多只会更安全，不会更快。standalone 模式为 1。";
    "acknowledge" acknowledge: Acknowledge = Kind::Choice { default: "twoCopies", words: Acknowledge::NAMES },
        "When a message counts as sent. `twoCopies`: when two brokers have it; with only one left, sending pauses. \
         `oneCopy`: the last broker goes on alone, and what it takes is lost if it is lost too.",
        "消息何时算发送成功。`twoCopies`：两个 Broker 都已保存；只剩一个时暂停写入。`oneCopy`：只剩一个时仍继续写入；\
         如果它也损坏，这期间的消息会丢失。";
    "port" port: u16 = Kind::optional_port(0),
        "The port of the first broker. 0 takes 30011 with `external.type: nodePort`, else 10911.",
        "第一个 Broker 的端口。0 表示自动选择：`external.type: nodePort` 时为 30011，否则为 10911。";
    "portStep" port_step: u16 = Kind::count(4, 1, 1000),
        "The distance between the ports of two brokers of a group: at least 3, because each also uses the port two \
         below its own.",
        "同组相邻 Broker 的端口间隔：至少为 3，因为每个 Broker 还使用比自身端口小 2 的端口。";
    "groupPortStride" group_port_stride: u16 = Kind::count(20, 1, 10_000),
        "The distance between the ports of two groups. Leave room for brokers that you may add to a group, because \
         ports never change.",
        "相邻两组的端口间隔。请为以后组内增加的 Broker 留出空间，因为端口不会再变。";
    "groupOverrides" group_overrides: BTreeMap<u32, GroupOverride> =
        Kind::Table { key: &format::GROUP_INDEX, fields: &[GroupOverride::FIELDS] },
        "Settings of single groups, by number, to take over existing data.",
        "按组号覆盖个别组的设置，用于接管已有数据。";
    "config" config: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Keys of broker.conf, checked for your `version`. Keys that `rmq` sets itself are refused.",
        "broker.conf 中的键，按 `version` 检查。由 `rmq` 自动生成的键不能在这里设置。";
    "configUnchecked" config_unchecked: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Keys of broker.conf that only your custom image knows, written as they are.",
        "只有自制镜像支持的 broker.conf 键，原样写入。";
    "configSecret" config_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "A Secret whose key `broker.conf` has more lines for that file, such as passwords. They override the lines \
         before them. Brokers read them when they start.",
        "Secret 的名称，其 `broker.conf` 键中的行会加到该文件末尾，例如密码，并覆盖前面的同名配置。Broker 启动时读取。";
    "jvm" jvm: BrokerJvm = Kind::Section(&[&[heap_field("1Gi"), DIRECT_MEMORY_FIELD, JVM_OPTIONS_FIELD]]),
        "JVM settings of the brokers.",
        "Broker 的 JVM 设置。";
    + resources_field(&[&[requests_field(&[("cpu", "500m"), ("memory", "2Gi")]), limits_field(&[("memory", "3Gi")])]]);
    "persistence" persistence: Persistence = Kind::Section(&[Persistence::FIELDS]),
        "Where a broker keeps its messages.",
        "Broker 的消息保存在哪里。";
    "antiAffinity" anti_affinity: AntiAffinity = Kind::Choice { default: "required", words: AntiAffinity::NAMES },
        "Whether brokers of one group may share a node. `required`: never; a Pod without a node of its own waits. \
         `preferred`: only if there is no other node. `none`: always.",
        "同组的 Broker 能否共用节点。`required`：不能，没有空闲节点时 Pod 一直等待。`preferred`：没有其他节点时可以。\
         `none`：可以。";
    "rollout" rollout: Rollout = Kind::Section(&[Rollout::FIELDS]),
        "What changes do to running brokers.",
        "变更如何作用于运行中的 Broker。";
    "coordinator" coordinator: Coordinator = Kind::Section(&[Coordinator::FIELDS]),
        "The container beside each broker that makes failover faster and repairs faults: docs/coordinator.md.",
        "每个 Broker 旁边的容器，用于加快主备切换并修复故障：见 docs/zh/coordinator.md。";
}

section! {
    /// Overrides for one broker group. An empty string or list means no override.
    GroupOverride;
    "brokerName" broker_name: String = Kind::optional_text(&format::BROKER_NAME),
        "The `brokerName` in the existing data. Empty takes the name of the StatefulSet.",
        "已有数据中的 `brokerName`。留空则取 StatefulSet 的名称。";
    "peers" peers: Vec<String> = Kind::Texts(&format::PEER),
        "The entries of `dLegerPeers` in the order of the members, as `ID-HOST:PORT`. Empty derives them.",
        "`dLegerPeers` 的各项，按成员顺序，写作 `ID-HOST:PORT`。留空则自动生成。";
    "storePath" store_path: String = Kind::optional_text(&format::ABSOLUTE_PATH),
        "`storePathRootDir`: where the existing volume is mounted. Empty takes the usual path.",
        "`storePathRootDir`，即已有卷的挂载位置。留空则用默认路径。";
    "uid" uid: Option<i64> = Kind::Number { default: None, min: 1, max: 2_147_483_647 },
        "The user who owns the existing files, not root. Unset takes 3000.",
        "已有文件所属的用户 ID，不能是 root。不设则为 3000。";
}

/// The JVM memory settings and options of a broker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BrokerJvm {
    /// The size of the heap.
    pub heap: Quantity,
    /// The size of the direct memory.
    pub direct: Quantity,
    /// Additional JVM options.
    pub options: Vec<String>,
}

const DIRECT_MEMORY_FIELD: Field = Field::new(
    "direct",
    Kind::Amount { default: "768Mi", format: &format::SIZE },
    "The direct memory of the JVM. Each thread that stores messages takes 4 MiB of it, so raise it before a \
     `…ThreadPoolNums`.",
    "JVM 直接内存。每个写入消息的线程占用其中 4 MiB，因此调大 `…ThreadPoolNums` 之前请先调大此值。",
);

section! {
    /// The storage for a broker's message store.
    #[expect(rustdoc::broken_intra_doc_links, reason = "`nodes[i]` in a description is no link")]
    Persistence;
    "type" r#type: PersistenceType = Kind::Choice { default: "claim", words: PersistenceType::NAMES },
        "`claim`: a volume of a storage class. `local`: a folder on nodes[i], and the Pod stays there. `hostPath`: a \
         folder on whichever node the Pod runs. `emptyDir`: everything is lost with the Pod.",
        "`claim`：向存储类申请卷。`local`：使用 nodes[i] 上的目录，Pod 固定在该节点。`hostPath`：\
         使用 Pod 所在节点的目录。`emptyDir`：数据随 Pod 丢失。";
    "size" size: Quantity = Kind::Amount { default: "20Gi", format: &format::SIZE },
        "The size of each volume. Take 1.5 times what arrives in `fileReservedTime` hours (72 by default).",
        "每个卷的大小，取 `fileReservedTime`（默认 72 小时）内写入量的 1.5 倍。";
    "storageClass" storage_class: String = Kind::optional_text(&format::NAME),
        "The storage class of the volumes. Empty takes the default one.",
        "卷使用的存储类。留空则用默认存储类。";
    "path" path: String = Kind::text("/var/lib/rocketmq", &format::ABSOLUTE_PATH),
        "The folder on the node for `local` and `hostPath`. Each Pod has its own folder below it.",
        "`local` 和 `hostPath` 在节点上的目录；每个 Pod 在其下有独立的子目录。";
}

section! {
    /// How broker config changes are rolled out to running Pods.
    Rollout;
    "onConfigChange" on_config_change: OnConfigChange =
        Kind::Choice { default: "restart", words: OnConfigChange::NAMES },
        "`restart`: brokers restart one after another when their config changes. `manual`: you restart them. Apply \
         changes only while all brokers are ready.",
        "配置变化时，`restart` 逐个重启 Broker，`manual` 由你自行重启。请在所有 Broker 就绪时部署改动。";
}

section! {
    /// The coordinator sidecar of each broker, with a flag for each of its tasks.
    #[derive(Copy)]
    Coordinator;
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether there is one. Without it, sending pauses for longer, and some faults need you.",
        "是否启用。不启用时，写入中断的时间更长，有些故障需要人工处理。";
    "election" election: bool = Kind::Switch(true),
        "Elects a new master 5 s after the node of the old one fails. Otherwise the controllers do so after 10 s.",
        "主 Broker 所在节点故障 5 秒后选出新的主 Broker。否则由控制器在 10 秒后选出。";
    "copying" copying: bool = Kind::Switch(true),
        "Tells replicas whom to copy from, if they do not know it.",
        "副本不知道应从哪里复制时告诉它。";
    "masters" masters: bool = Kind::Switch(true),
        "Tells a master that it was replaced, if the controllers do not reach it.",
        "控制器联系不上已被替换的主 Broker 时，由它通知该 Broker。";
    "epochs" epochs: bool = Kind::Switch(true),
        "Repairs a group after everything has stopped at once.",
        "全部组件同时停止之后，修复 Broker 组。";
}
