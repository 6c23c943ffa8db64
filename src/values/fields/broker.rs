//! The brokers.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::common::{
    JVM_OPTIONS_FIELD, Resources, Workload, heap_field, limits_field, requests_field, resources_field,
};
use crate::k8s::Quantity;
use crate::values::schema::{Field, Kind, format};
use crate::values::{Acknowledge, AntiAffinity, OnConfigChange, PersistenceType, StringMap};

section! {
    /// The broker groups.
    Broker { #[serde(flatten)] workload: Workload };
    "groups" groups: u32 = Kind::count(1, 1, 10_000),
        "The number of broker groups. Add groups to increase capacity. See docs/guides/groups.md.",
        "Broker 组的数量。增加组可以扩容：见 docs/zh/guides/groups.md。";
    "replicas" replicas: u32 = Kind::count(3, 1, 9),
        "The number of brokers per group; each stores all of the group's messages. Three tolerate one failure. More \
         replicas add redundancy, not throughput. Must be 1 with `mode: standalone`.",
        "每组的 Broker 数，每个都保存该组的全部消息。3 个可以容忍 1 个故障；增加副本只提高冗余度，不提高吞吐量。`mode: standalone` 时必须为 1。";
    "acknowledge" acknowledge: Acknowledge = Kind::Choice { default: "twoCopies", words: Acknowledge::NAMES },
        "When a message is acknowledged. `twoCopies`: after two brokers have stored it; a group with one broker left \
         rejects sends. `oneCopy`: the last broker keeps accepting messages; they are lost if its disk fails too.",
        "消息何时算发送成功。`twoCopies`：两个 Broker 都已保存；只剩一个时暂停写入。`oneCopy`：只剩一个时仍继续写入；如果该 Broker 的磁盘也损坏，这期间的消息会丢失。";
    "port" port: u16 = Kind::optional_port(0),
        "The listen port of the first broker. If 0, it is 10911, or 30011 with `external.type: nodePort`.",
        "第一个 Broker 的端口。0 表示自动选择：`external.type: nodePort` 时为 30011，否则为 10911。";
    "portStep" port_step: u16 = Kind::count(4, 1, 1000),
        "The port offset between brokers in a group, with node ports or load balancers. It must then be at least \
         3, because each broker also uses its port minus 2.",
        "同组相邻 Broker 的端口间隔，仅用于节点端口和负载均衡器。此时至少为 3，因为每个 Broker 还使用比自身端口小 2 的端口。";
    "groupPortStride" group_port_stride: u16 = Kind::count(20, 1, 10_000),
        "The port offset between broker groups. Leave room for replicas that you may add later, because ports cannot \
         change.",
        "相邻两组的端口间隔。请为以后组内增加的 Broker 留出空间，因为端口不会再变。";
    "groupOverrides" group_overrides: BTreeMap<u32, GroupOverride> =
        Kind::Table { key: &format::GROUP_INDEX, fields: &[GroupOverride::FIELDS] },
        "Overrides for individual broker groups, keyed by group index. Use them to adopt existing data.",
        "按组号覆盖个别组的设置，用于接管已有数据。";
    "config" config: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Settings for broker.conf, validated against `version`. Keys that `rmq` manages are rejected.",
        "broker.conf 中的键，按 `version` 检查。由 `rmq` 自动生成的键不能在这里设置。";
    "configUnchecked" config_unchecked: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Unvalidated broker.conf settings, for keys that only a custom image supports.",
        "只有自制镜像支持的 broker.conf 键，原样写入。";
    "configSecret" config_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "A Secret whose `broker.conf` key holds extra broker.conf lines, such as passwords. These lines are read at \
         startup and override other settings.",
        "Secret 的名称，其 `broker.conf` 键中的行会加到该文件末尾，例如密码，并覆盖前面的同名配置。Broker 启动时读取。";
    "jvm" jvm: BrokerJvm = Kind::Section(&[&[heap_field("1Gi"), DIRECT_MEMORY_FIELD, JVM_OPTIONS_FIELD]]),
        "JVM settings for the brokers.",
        "Broker 的 JVM 设置。";
    + resources_field(&[&[requests_field(&[("cpu", "500m"), ("memory", "2Gi")]), limits_field(&[("memory", "3Gi")])]]);
    "persistence" persistence: Persistence = Kind::Section(&[Persistence::FIELDS]),
        "Storage for each broker's messages.",
        "Broker 的消息保存在哪里。";
    "deleteUnconsumed" delete_unconsumed: bool = Kind::Switch(false),
        "Whether brokers delete unconsumed messages when they expire or the volume fills up, as RocketMQ does. \
         Otherwise, a full broker rejects new messages. See docs/retention.md.",
        "消息过期或卷快写满时，Broker 是否像 RocketMQ 默认的那样删除未消费的消息。不删除时，写满的 Broker 会拒绝新消息。见 docs/zh/retention.md。";
    "antiAffinity" anti_affinity: AntiAffinity = Kind::Choice { default: "required", words: AntiAffinity::NAMES },
        "Pod anti-affinity between the brokers of a group. `required`: they never share a node, and a Pod stays \
         Pending until a node is available. `preferred`: they share a node only if necessary. `none`: no \
         anti-affinity.",
        "同组 Broker 之间的 Pod 反亲和性。`required`：不共用节点，没有可用节点时 Pod 保持 Pending。`preferred`：没有其他节点时才共用。`none`：不设置反亲和性。";
    "rollout" rollout: Rollout = Kind::Section(&[Rollout::FIELDS]),
        "How running brokers are restarted.",
        "如何重启运行中的 Broker。";
    "coordinator" coordinator: Coordinator = Kind::Section(&[Coordinator::FIELDS]),
        "A sidecar in each broker Pod that speeds up failover and repairs replication. See docs/coordinator.md.",
        "每个 Broker Pod 中的边车容器，用于加快故障切换并修复复制故障：见 docs/zh/coordinator.md。";
    "rebuild" rebuild: Vec<Rebuild> = Kind::Rows(&[Rebuild::FIELDS]),
        "The broker groups to rebuild from one surviving store each, in `controller` mode. Follow \
         docs/guides/recover.md, and keep an entry until every old volume of its group is deleted.",
        "在 `controller` 模式下，要从一份幸存的存储重建的 Broker 组。请按 docs/zh/guides/recover.md 操作，\
         并保留条目，直到该组的旧卷全部删除。";
}

section! {
    /// An entry of `broker.rebuild`.
    Rebuild;
    "from" from: String = Kind::required_text(&format::POD_NAME),
        "The broker Pod whose store survives, such as `rocketmq-broker-2`. Its group is rebuilt.",
        "存储得以保留的 Broker Pod，例如 `rocketmq-broker-2`。重建的是它所在的组。";
    "id" id: String = Kind::required_text(&format::REBUILD_ID),
        "A name for this rebuild, such as `incident-42`. Each later rebuild or restore needs a new one.",
        "本次重建的名称，例如 `incident-42`。以后每次重建或恢复都要换一个新名称。";
}

section! {
    /// Overrides for one broker group. An empty string or list means no override.
    GroupOverride;
    "brokerName" broker_name: String = Kind::optional_text(&format::BROKER_NAME),
        "The `brokerName` that the existing data was written with. Defaults to the StatefulSet name.",
        "已有数据中的 `brokerName`。留空则取 StatefulSet 的名称。";
    "peers" peers: Vec<String> = Kind::Texts(&format::PEER),
        "The `dLegerPeers` entries as `ID-HOST:PORT`, ordered by Pod ordinal. Generated if empty.",
        "`dLegerPeers` 的各项，按成员顺序，写作 `ID-HOST:PORT`。留空则自动生成。";
    "storePath" store_path: String = Kind::optional_text(&format::ABSOLUTE_PATH),
        "The mount path of the existing volume (`storePathRootDir`). If empty, the default store path is used.",
        "`storePathRootDir`，即已有卷的挂载位置。留空则用默认路径。";
    "existingClaim" existing_claim: String = Kind::optional_text(&format::NAME),
        "An existing PVC for the group's only broker.",
        "该组唯一的 Broker 所用的已有 PVC。";
    "uid" uid: Option<i64> = Kind::Number { default: None, min: 1, max: 2_147_483_647 },
        "The UID that owns the existing files. Must not be root. Defaults to 3000.",
        "已有文件所属的用户 ID，不能是 root。不设则为 3000。";
}

/// The JVM memory settings and options of a broker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BrokerJvm {
    /// The size of the heap.
    pub(crate) heap: Quantity,
    /// The size of the direct memory.
    pub(crate) direct: Quantity,
    /// Additional JVM options.
    pub(crate) options: Vec<String>,
}

const DIRECT_MEMORY_FIELD: Field = Field::new(
    "direct",
    Kind::Amount { default: "768Mi", format: &format::SIZE },
    "The JVM's direct memory limit. Each send thread uses 4 MiB. Raise this limit before you raise a `*ThreadPoolNums` \
     key.",
    "JVM 直接内存上限。每个发送线程占用其中 4 MiB，因此调大 `*ThreadPoolNums` 之前请先调大此值。",
);

section! {
    /// The storage for a broker's message store.
    #[expect(rustdoc::broken_intra_doc_links, reason = "`nodes[i]` in a description is not a link")]
    Persistence;
    "type" r#type: PersistenceType = Kind::Choice { default: "claim", words: PersistenceType::NAMES },
        "The volume type. `claim`: a PVC from a StorageClass. `local`: replica i uses a directory on nodes[i] and is \
         pinned to that node. `hostPath`: a directory on whichever node runs the Pod. `emptyDir`: all data is lost \
         when the Pod is deleted.",
        "卷类型。`claim`：通过存储类创建 PVC。`local`：第 i 个副本使用 nodes[i] 上的目录，Pod 固定在该节点。`hostPath`：使用 Pod 所在节点的目录。`emptyDir`：Pod 删除后数据全部丢失。";
    "size" size: Quantity = Kind::Amount { default: "20Gi", format: &format::SIZE },
        "The size of each broker's volume. If unconsumed messages nearly fill it, the broker rejects new ones. Set \
         `traffic` to calculate how long a backlog it holds.",
        "每个 Broker 的卷大小。未消费的消息快要占满时，Broker 会拒绝新消息。设置 `traffic` 可算出它能容纳多久的堆积。";
    "storageClass" storage_class: String = Kind::optional_text(&format::STORAGE_CLASS),
        "The StorageClass of the PVCs. If empty, the default StorageClass is used. `-` selects static volumes without \
         a class. See docs/storage.md.",
        "卷使用的存储类。留空则用默认存储类；`-` 表示使用没有存储类的静态卷。见 docs/zh/storage.md。";
    "accessModes" access_modes: Vec<String> = Kind::Texts(&format::ACCESS_MODE),
        "The access modes of the PVCs. Defaults to `ReadWriteOnce`. Brokers never share a volume, whatever its mode.",
        "PVC 的访问模式，默认为 `ReadWriteOnce`。无论哪种模式，Broker 之间都不共用卷。";
    "selector" selector: StringMap = Kind::TextMap { key: &format::LABEL_KEY, value: &format::LABEL_VALUE },
        "Labels that a static volume must have to be used for a broker.",
        "静态 PersistentVolume 须带有这些标签，才会用于 Broker。";
    "existingClaim" existing_claim: String = Kind::optional_text(&format::NAME),
        "An existing PVC for the cluster's only broker. Set `size` to its capacity.",
        "集群中唯一的 Broker 所用的已有 PVC。请把 `size` 设为它的容量。";
    "subPath" sub_path: String = Kind::optional_text(&format::RELATIVE_PATH),
        "The directory of the message store on each PVC, if the existing data is not in the volume's root.",
        "消息存储在各 PVC 中的子目录，用于已有数据不在卷根目录的情况。";
    "path" path: String = Kind::text("/var/lib/rocketmq", &format::ABSOLUTE_PATH),
        "The base directory on the node for `local` and `hostPath` volumes. Each Pod gets its own subdirectory.",
        "`local` 和 `hostPath` 在节点上的目录；每个 Pod 在其下有独立的子目录。";
}

section! {
    /// The expected load, from which `rmq` calculates how long a backlog the volumes hold.
    Traffic;
    "perSecond" per_second: Option<u32> = Kind::Number { default: None, min: 1, max: 10_000_000 },
        "The number of messages per second that all producers send together, averaged over the retention period.",
        "所有生产者合计每秒发送的消息数，取保留期内的平均值。";
    "size" size: Quantity = Kind::Amount { default: "1Ki", format: &format::MESSAGE_SIZE },
        "The average size of a message body, after any compression by the client.",
        "消息体的平均大小，按客户端压缩之后计。";
}

section! {
    /// How broker config changes are rolled out to running Pods.
    Rollout;
    "onConfigChange" on_config_change: OnConfigChange =
        Kind::Choice { default: "restart", words: OnConfigChange::NAMES },
        "What happens when the broker config changes. `restart`: a rolling restart. `manual`: you restart the brokers \
         yourself. Apply changes only while all brokers are ready.",
        "配置变化时，`restart` 逐个重启 Broker，`manual` 由你自行重启。请在所有 Broker 就绪时部署改动。";
    "forward" forward: Option<bool> = Kind::OptionalSwitch,
        "Whether a stopping master forwards requests to its successor, so that clients with default settings see no \
         failed send. Each master then takes about a minute to stop. If unset, it is on in `controller` mode with the \
         agent, from RocketMQ 5.5.0 on, if the other brokers can accept messages without the stopping one.",
        "正在停止的主 Broker 是否把请求转发给新的主 Broker，使默认配置的客户端不出现发送失败。启用后，主 Broker 约需一分钟才会停止。\
         未设置时，在 RocketMQ 5.5.0 及以上、带 agent 的 `controller` 模式下启用，前提是其余 Broker 足以继续接收消息。";
}

section! {
    /// The coordinator sidecar of each broker, with a flag for each of its tasks.
    Coordinator;
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether to run the coordinator sidecar. Without it, failover takes longer and some faults need manual repair.",
        "是否运行 coordinator 边车容器。不运行时，故障切换耗时更长，有些故障需要人工处理。";
    "election" election: bool = Kind::Switch(true),
        "Whether the coordinator elects a new master about 5 s after the master's node fails. Otherwise, the \
         controllers elect one after 10 s.",
        "是否由 coordinator 在主 Broker 所在节点故障约 5 秒后选出新的主 Broker。否则由控制器在 10 秒后选出。";
    "copying" copying: bool = Kind::Switch(true),
        "Whether the coordinator restarts a replica that cannot replicate because it still uses a former master's \
         address.",
        "副本仍使用原主 Broker 的地址而无法复制时，是否由 coordinator 重启它。";
    "masters" masters: bool = Kind::Switch(true),
        "Whether the coordinator demotes a stale master, which missed the controllers' notification.",
        "已被替换的主 Broker 没有收到降级通知时，是否由 coordinator 将其降级。";
    "epochs" epochs: bool = Kind::Switch(true),
        "Whether the coordinator restarts brokers with inconsistent epochs. These occur after all brokers and \
         controllers stop at once, or the controllers lose their data.",
        "是否由 coordinator 重启 epoch 不一致的 Broker。所有 Broker 和控制器同时停止，或控制器丢失数据后，会出现这种情况。";
    "resources" resources: Resources = Kind::Section(&[COORDINATOR_RESOURCES]),
        "Resource requests and limits for the coordinator sidecar. A low CPU limit can delay a failover.",
        "coordinator 边车容器的资源请求和限制。CPU 限制过低可能拖慢故障切换。";
}

const COORDINATOR_RESOURCES: &[Field] =
    &[requests_field(&[("cpu", "20m"), ("memory", "64Mi")]), limits_field(&[("memory", "128Mi")])];
