//! The controllers.

use super::common::{JVM_OPTIONS_FIELD, Jvm, Workload, heap_field};
use crate::k8s::Quantity;
use crate::values::schema::{Kind, format};
use crate::values::{Placement, StringMap};

section! {
    /// The controllers.
    Controller { #[serde(flatten)] workload: Workload };
    "placement" placement: Placement = Kind::Choice { default: "own", words: Placement::NAMES },
        "Where the controllers run. `own`: in dedicated Pods. `namesrv`: one inside each name server; this saves Pods, \
         but the two restart together. Cannot be changed later.",
        "`own`：在独立的 Pod 中运行。`namesrv`：每个 NameServer 内含一个，Pod 较少，但两者一同重启。之后不能更改。";
    "replicas" replicas: u32 = Kind::count(3, 1, 9),
        "The number of controllers. A majority must be running to elect a master. With `placement: namesrv`, \
         `namesrv.replicas` is used instead.",
        "控制器的数量，过半在运行才能选出主 Broker。`placement: namesrv` 时以 `namesrv.replicas` 为准。";
    "size" size: Quantity = Kind::Amount { default: "1Gi", format: &format::SIZE },
        "The size of each controller's volume. 1Gi is enough, but some clouds provision no disk that small. Never \
         delete more than one of these volumes.",
        "每个控制器的卷大小。1Gi 已足够，但有些云不提供这么小的磁盘。这些卷绝不要删除两个或更多。";
    "storageClass" storage_class: String = Kind::optional_text(&format::STORAGE_CLASS),
        "The StorageClass of the controllers' PVCs. Defaults to `broker.persistence.storageClass`.",
        "控制器的 PVC 使用的存储类，默认与 `broker.persistence.storageClass` 相同。";
    "config" config: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Settings for controller.conf, validated against `version`. Keys that `rmq` manages are rejected.",
        "controller.conf 中的键，按 `version` 检查。由 `rmq` 自动生成的键不能在这里设置。";
    "jvm" jvm: Jvm = Kind::Section(&[&[heap_field("256Mi"), JVM_OPTIONS_FIELD]]),
        "JVM settings for the controllers.",
        "控制器的 JVM 设置。";
}
