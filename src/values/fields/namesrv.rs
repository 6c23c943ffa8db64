//! The name servers.

use super::common::{JVM_OPTIONS_FIELD, Jvm, Workload, heap_field};
use crate::values::schema::{Kind, format};

section! {
    /// The name servers.
    Namesrv { #[serde(flatten)] workload: Workload };
    "replicas" replicas: u32 = Kind::count(3, 1, 16),
        "The number of name servers. Three tolerate two failures.",
        "NameServer 的数量。3 个可以容忍任意 2 个故障。";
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
    "jvm" jvm: Jvm = Kind::Section(&[&[heap_field("256Mi"), JVM_OPTIONS_FIELD]]),
        "JVM settings for the name servers.",
        "NameServer 的 JVM 设置。";
}
