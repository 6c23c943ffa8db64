//! Fields that several components share.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::k8s::Quantity;
use crate::values::StringMap;
use crate::values::schema::{Field, Fragment, Kind, format};
use crate::yaml::Node;

/// The field type of a map of user-defined labels.
pub(super) const LABELS_KIND: Kind = Kind::TextMap { key: &format::USER_LABEL_KEY, value: &format::LABEL_VALUE };
/// The field type of the labels that a selector matches.
pub(super) const SELECTOR_KIND: Kind = Kind::TextMap { key: &format::LABEL_KEY, value: &format::LABEL_VALUE };
/// The field type of a map of annotations.
pub(super) const ANNOTATIONS_KIND: Kind = Kind::TextMap { key: &format::ANNOTATION_KEY, value: &format::TEXT };

/// The fields that every component has.
pub const COMMON: &[Field] = Workload::FIELDS;

section! {
    /// User customizations of a component's Pods and related objects.
    ///
    /// The list fields hold Kubernetes API objects exactly as the user wrote them.
    Workload {
        resources: Resources,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        probes: Option<Probes>
    };
    "labels" labels: StringMap = LABELS_KIND,
        "Extra labels for the component's objects and Pods.",
        "该组件的对象和 Pod 的额外标签。";
    "annotations" annotations: StringMap = ANNOTATIONS_KIND,
        "Extra annotations for the component's objects, except Pods.",
        "该组件的对象（不含 Pod）的额外注解。";
    "podAnnotations" pod_annotations: StringMap = ANNOTATIONS_KIND,
        "Extra Pod annotations. Changing them restarts the Pods.",
        "Pod 的注解，修改会重启 Pod。";
    "nodeSelector" node_selector: StringMap = SELECTOR_KIND,
        "Node labels required to schedule the Pods (`spec.nodeSelector`).",
        "节点必须具备这些标签才能运行这些 Pod。";
    "tolerations" tolerations: Vec<Node> = Kind::Objects(Fragment::Tolerations),
        "Tolerations for the Pods (`spec.tolerations`).",
        "Pod 容忍的污点，写法同 Pod 的 `spec.tolerations`。";
    "affinity" affinity: Node = Kind::Object(Fragment::Affinity),
        "Affinity rules for the Pods (`spec.affinity`), added to those that `rmq` generates.",
        "额外的亲和性，写法同 Pod 的 `spec.affinity`。`rmq` 生成的规则会保留。";
    "topologySpread" topology_spread: Vec<Node> = Kind::Objects(Fragment::TopologySpreadConstraints),
        "Extra topology spread constraints for the Pods (`spec.topologySpreadConstraints`). Each needs a \
         `labelSelector`. To spread the Pods across zones, set `zones` instead.",
        "Pod 的额外拓扑分布约束（`spec.topologySpreadConstraints`），每条都须带 `labelSelector`。要跨可用区分布，请改用 `zones`。";
    "priorityClassName" priority_class_name: String = Kind::optional_text(&format::NAME),
        "The PriorityClass of the Pods. If empty, the default priority applies.",
        "Pod 的 PriorityClass。留空则使用默认优先级。";
    "extraEnv" extra_env: Vec<Node> = Kind::Objects(Fragment::EnvVars),
        "Extra environment variables for the main container (`env`). `rmq` masks their values in diagnostics.",
        "主容器的额外环境变量（`env`）。`rmq` 会在诊断信息中隐藏其值。",
        hidden;
    "extraVolumes" extra_volumes: Vec<Node> = Kind::Objects(Fragment::Volumes),
        "Extra volumes for the Pods (`spec.volumes`). Mount them with `extraVolumeMounts`.",
        "额外的卷，写法同 Pod 的 `spec.volumes`。用 `extraVolumeMounts` 挂载。";
    "extraVolumeMounts" extra_volume_mounts: Vec<Node> = Kind::Objects(Fragment::VolumeMounts),
        "Extra volume mounts for the main container (`volumeMounts`).",
        "额外的挂载，写法同容器的 `volumeMounts`。";
    "initContainers" init_containers: Vec<Node> = Kind::Objects(Fragment::Containers),
        "Extra init containers for the Pods.",
        "在主容器启动之前运行的容器。";
    "sidecars" sidecars: Vec<Node> = Kind::Objects(Fragment::Containers),
        "Extra sidecar containers for the Pods.",
        "与主容器一同运行的容器。";
    "serviceAccount" service_account: String = Kind::optional_text(&format::NAME),
        "An existing ServiceAccount for the Pods. If empty, `rmq` creates one without permissions.",
        "已有的服务账号。留空则用 `rmq` 创建的服务账号，它没有任何权限。";
}

/// The `probes` field, for components that have probes.
pub(super) const PROBES_FIELD: &[Field] = &[Field::new(
    "probes",
    Kind::Section(&[Probes::FIELDS]),
    "Overrides for the generated probes. The defaults are lenient, so that a stalled disk does not cause a broker \
     restart.",
    "对 `rmq` 内置探针的修改。内置探针的阈值较宽松，避免磁盘卡顿导致 Broker 重启。",
)];

section! {
    /// The user's overrides for the generated probes. Each field is a mapping, which is empty if the user sets nothing.
    Probes;
    "startup" startup: Node = Kind::Object(Fragment::Probe),
        "Fields to override in the container's `startupProbe`.",
        "`startupProbe` 的字段，写法同容器。";
    "liveness" liveness: Node = Kind::Object(Fragment::Probe),
        "Fields to override in the container's `livenessProbe`.",
        "`livenessProbe` 的字段，写法同容器。";
    "readiness" readiness: Node = Kind::Object(Fragment::Probe),
        "Fields to override in the container's `readinessProbe`.",
        "`readinessProbe` 的字段，写法同容器。";
}

/// Requests and limits of one container, by resource name.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Resources {
    /// The resource requests.
    pub(crate) requests: BTreeMap<String, Quantity>,
    /// The resource limits.
    pub(crate) limits: BTreeMap<String, Quantity>,
}

/// The default resources of Pods that run `mqadmin`. Without a CPU request, `mqadmin` times out on a busy node.
pub(super) const MQADMIN_RESOURCES: &[Field] =
    &[resources_field(&[&[requests_field(&[("cpu", "100m"), ("memory", "128Mi")]), limits_field(&[])]])];

/// The default resources of Pods that run only the `rmq` Java agent.
pub(super) const AGENT_RESOURCES: &[Field] =
    &[resources_field(&[&[requests_field(&[("cpu", "50m"), ("memory", "64Mi")]), limits_field(&[])]])];

/// The default resources of RocketMQ Dashboard and the exporter, whose heap is 1 GiB without a memory limit.
pub(super) const SPRING_BOOT_RESOURCES: &[Field] =
    &[resources_field(&[&[requests_field(&[("cpu", "100m"), ("memory", "1280Mi")]), limits_field(&[])]])];

/// The default resources of name servers and controllers.
/// Without resource requests, these Pods would be the first to be OOMKilled on a node.
pub(super) const SMALL_RESOURCES: &[Field] =
    &[resources_field(&[&[requests_field(&[("cpu", "100m"), ("memory", "256Mi")]), limits_field(&[])]])];

/// Returns the `resources` field with the given nested fields.
pub(super) const fn resources_field(fields: &'static [&'static [Field]]) -> Field {
    Field::new(
        "resources",
        Kind::Section(fields),
        "Resource requests and limits for the main container.",
        "主容器的资源请求和限制。",
    )
}

/// Returns the definition of `resources.requests`. `default` holds (resource name, quantity) pairs.
pub(crate) const fn requests_field(default: &'static [(&'static str, &'static str)]) -> Field {
    Field::new(
        "requests",
        Kind::Amounts { key: &format::RESOURCE_NAME, value: &format::QUANTITY, default },
        "Resource requests. Set an entry to `null` to remove it. For a component with `jvm` settings, the default \
         memory request rises to what the JVM needs.",
        "Kubernetes 为容器预留的资源；写 `null` 可去掉某一项。对于有 `jvm` 设置的组件，默认的内存请求会提高到 JVM 所需的大小。",
    )
}

/// Returns the definition of `resources.limits`. `default` holds (resource name, quantity) pairs.
pub(crate) const fn limits_field(default: &'static [(&'static str, &'static str)]) -> Field {
    Field::new(
        "limits",
        Kind::Amounts { key: &format::RESOURCE_NAME, value: &format::QUANTITY, default },
        "Resource limits. Set an entry to `null` to remove it. The memory limit must cover the JVM heap and direct \
         memory, plus 20%.",
        "资源限制；写 `null` 可去掉某一项。内存限制须容纳 JVM 堆和直接内存，再加 20%。",
    )
}

/// The JVM settings of a component that has no direct memory setting.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Jvm {
    /// The size of the heap.
    pub(crate) heap: Quantity,
    /// Additional JVM options.
    pub(crate) options: Vec<String>,
}

/// Returns the field `heap` with this default.
pub(super) const fn heap_field(default: &'static str) -> Field {
    Field::new(
        "heap",
        Kind::Amount { default, format: &format::SIZE },
        "The JVM heap size (`-Xmx`).",
        "JVM 堆大小，例如 `1Gi`。",
    )
}

/// The field for additional JVM options.
pub(super) const JVM_OPTIONS_FIELD: Field = Field::new(
    "options",
    Kind::Texts(&format::JVM_OPTION),
    "Extra JVM options, one per list item. `$(NAME)` expands to the environment variable `NAME`.",
    "更多 JVM 选项，每项一个。`$(NAME)` 会替换为同名环境变量的值。",
);
