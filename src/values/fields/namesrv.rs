//! The name servers.

use super::common::{JVM_OPTIONS_FIELD, Jvm, Workload, heap_field};
use crate::k8s::Quantity;
use crate::values::StringMap;
use crate::values::schema::{Kind, format};

section! {
    /// The name servers.
    Namesrv { #[serde(flatten)] workload: Workload };
    "replicas" replicas: u32 = Kind::count(3, 0, 16),
        "The number of name servers. Three tolerate two failures. With 0, the cluster shares those in `join`.",
        "NameServer 的数量。3 个可以容忍任意 2 个故障。设为 0 时，集群共用 `join` 中的 NameServer。";
    "port" port: u16 = Kind::port(9876),
        "The name servers' port inside the Kubernetes cluster.",
        "NameServer 在 Kubernetes 集群内的端口。";
    "nodePort" node_port: u16 = Kind::port(30_001),
        "With `external.type: nodePort`, the node port of name server 0. Name server i uses this port plus i.",
        "`external.type: nodePort` 时 0 号 NameServer 的节点端口；第 i 个为此端口加 i。";
    "join" join: Vec<String> = Kind::Texts(&format::SERVER_ADDRESS),
        "Name servers of another RocketMQ cluster, as `HOST:PORT`. Brokers also register there, so you can migrate \
         without downtime. See docs/guides/move.md.",
        "另一个 RocketMQ 集群的 NameServer，写作 `主机:端口`。Broker 也会注册到那里，迁移时业务不中断：\
         见 docs/zh/guides/move.md。";
    "guests" guests: Vec<String> = Kind::Texts(&format::ADDRESS),
        "With ACL, the other clusters that may register with these name servers, as DNS names or IPv4 addresses of \
         their Pods. See docs/clients.md.",
        "启用 ACL 时，允许向这些 NameServer 注册的其他集群，写作其 Pod 的 DNS 名称或 IPv4 地址。见 docs/zh/clients.md。";
    "config" config: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Settings for namesrv.conf, validated against `version`. Keys that `rmq` manages are rejected.",
        "namesrv.conf 中的键，按 `version` 检查。由 `rmq` 自动生成的键不能在这里设置。";
    "persistence" persistence: NamesrvPersistence = Kind::Section(&[NamesrvPersistence::FIELDS]),
        "Storage for the name servers' KV config, which RocketMQ MQTT uses. Routes need no storage.",
        "NameServer 的 KV 配置的存储，RocketMQ MQTT 会用到它。路由不需要持久化。";
    "jvm" jvm: Jvm = Kind::Section(&[&[heap_field("256Mi"), JVM_OPTIONS_FIELD]]),
        "JVM settings for the name servers.",
        "NameServer 的 JVM 设置。";
}

section! {
    /// The storage for the name servers' KV config.
    NamesrvPersistence;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether each name server keeps its KV config on a PVC. Otherwise, it rejects writes to that config.",
        "每个 NameServer 是否把 KV 配置保存在 PVC 上。否则它会拒绝写入 KV 配置。";
    "size" size: Quantity = Kind::Amount { default: "20Gi", format: &format::SIZE },
        "The size of each PVC. 1Gi is enough, but some clouds provision no disk that small.",
        "每个 PVC 的大小。1Gi 已足够，但有些云不提供这么小的磁盘。";
    "storageClass" storage_class: String = Kind::optional_text(&format::STORAGE_CLASS),
        "The StorageClass of the PVCs. Defaults to `broker.persistence.storageClass`.",
        "PVC 使用的存储类，默认与 `broker.persistence.storageClass` 相同。";
}
