//! Fields that fit the cluster into an existing platform: settings for all components, Gateways and autoscaling.

use serde::Deserialize;

use super::common::{ANNOTATIONS_KIND, SELECTOR_KIND};
use crate::values::StringMap;
use crate::values::schema::{Field, Fragment, Kind, format};
use crate::yaml::Node;

/// The top-level fields that apply to every component.
pub(crate) const SHARED_FIELDS: &[Field] = &[
    Field::new(
        "commonLabels",
        Kind::TextMap { key: &format::COMMON_LABEL_KEY, value: &format::LABEL_VALUE },
        "Labels for every object and Pod, but not for selectors or PVCs. Changing them restarts all Pods. See \
         docs/platform.md.",
        "所有对象和 Pod 的标签，不会加入选择器和 PVC。修改会重启所有 Pod。见 docs/zh/platform.md。",
    ),
    Field::new(
        "commonAnnotations",
        ANNOTATIONS_KIND,
        "Annotations for every object, except Pods and PVCs.",
        "所有对象（不含 Pod 和 PVC）的注解。",
    ),
    Field::new(
        "podAnnotations",
        ANNOTATIONS_KIND,
        "Annotations for every Pod. A component's own `podAnnotations` override them, key by key.",
        "所有 Pod 的注解。组件自己的 `podAnnotations` 会逐键覆盖它们。",
    ),
    Field::new(
        "nodeSelector",
        SELECTOR_KIND,
        "Node labels that every Pod requires. A component's own `nodeSelector` overrides them, key by key.",
        "所有 Pod 要求节点具备的标签。组件自己的 `nodeSelector` 会逐键覆盖它们。",
    ),
    Field::new(
        "tolerations",
        Kind::Objects(Fragment::Tolerations),
        "Tolerations for the Pods of every component that does not set its own.",
        "Pod 容忍的污点，适用于所有未自行设置的组件。",
    ),
    Field::new(
        "priorityClassName",
        Kind::optional_text(&format::NAME),
        "The PriorityClass for the Pods of every component that does not set its own.",
        "Pod 的 PriorityClass，适用于所有未自行设置的组件。",
    ),
    Field::new(
        "ipFamilyPolicy",
        Kind::Choice { default: "SingleStack", words: &["SingleStack", "PreferDualStack", "RequireDualStack"] },
        "The `ipFamilyPolicy` of every Service.",
        "所有 Service 的 `ipFamilyPolicy`。",
    ),
    Field::new(
        "protectClaims",
        Kind::Switch(true),
        "Keeps Argo CD and Flux from deleting the PVCs. It cannot change in a running cluster, so set it to false \
         for one that was created without it. See docs/guides/gitops.md.",
        "阻止 Argo CD 和 Flux 删除 PVC。运行中的集群不能修改此项；创建时未启用的集群请设为 false。见 docs/zh/guides/gitops.md。",
    ),
];

/// Each top-level key, with the key of a component that inherits it.
pub(crate) const INHERITED_KEYS: [(&str, &str); 5] = [
    ("commonLabels", "labels"),
    ("podAnnotations", "podAnnotations"),
    ("nodeSelector", "nodeSelector"),
    ("tolerations", "tolerations"),
    ("priorityClassName", "priorityClassName"),
];

/// The values of a component's [`INHERITED_KEYS`].
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Inherited {
    pub(crate) labels: StringMap,
    pub(crate) pod_annotations: StringMap,
    pub(crate) node_selector: StringMap,
    pub(crate) tolerations: Vec<Node>,
    pub(crate) priority_class_name: String,
}

/// Returns true for a top-level key that many charts have, so that it does not identify `rmq`'s values.
pub(crate) fn is_shared_key(key: &str) -> bool {
    SHARED_FIELDS.iter().any(|field| field.name == key)
}

pub(crate) const GATEWAY_FIELDS: &[Field] = &[
    Field::new(
        "host",
        Kind::optional_text(&format::DOMAIN),
        "The hostname, such as `mq.example.com`. Setting it enables the route.",
        "域名，如 `mq.example.com`。设置后生成路由。",
    ),
    Field::new("name", Kind::optional_text(&format::NAME), "The name of an existing Gateway.", "已有 Gateway 的名称。"),
    Field::new(
        "namespace",
        Kind::optional_text(&format::NAMESPACE),
        "The Gateway's namespace. Defaults to the cluster's.",
        "Gateway 所在的命名空间，默认与集群相同。",
    ),
    Field::new(
        "sectionName",
        Kind::optional_text(&format::NAME),
        "The Gateway's listener. If empty, the route attaches to every listener that accepts it.",
        "Gateway 的监听器。留空时，路由会挂到所有接受它的监听器上。",
    ),
    Field::new(
        "port",
        Kind::port(443),
        "The port that clients connect to, for the addresses that `rmq` prints. Port 443 implies TLS.",
        "客户端连接的端口，用于 `rmq` 输出的地址。443 表示使用 TLS。",
    ),
    Field::new("annotations", ANNOTATIONS_KIND, "Annotations for the route.", "路由的注解。"),
    Field::new(
        "createRoute",
        Kind::Switch(true),
        "Whether to render the route. Set it to false if you publish `host` yourself, with any kind of route or \
         Ingress. `name` is then optional.",
        "是否生成路由。如果你用自己的路由或 Ingress 发布 `host`，请设为 false，此时可以不填 `name`。",
    ),
];

/// A host name at a Gateway.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Gateway {
    pub(crate) host: String,
    pub(crate) name: String,
    pub(crate) namespace: String,
    pub(crate) section_name: String,
    pub(crate) port: u16,
    pub(crate) annotations: StringMap,
    pub(crate) create_route: bool,
}

pub(crate) const AUTOSCALING_FIELDS: &[Field] = &[
    Field::new(
        "minReplicas",
        Kind::Number { default: None, min: 1, max: 64 },
        "The smallest number of proxies. Defaults to `proxy.replicas`.",
        "Proxy 数量的下限，默认取 `proxy.replicas`。",
    ),
    Field::new(
        "maxReplicas",
        Kind::Number { default: None, min: 1, max: 64 },
        "The largest number of proxies. Setting it enables autoscaling.",
        "Proxy 数量的上限。设置后启用自动扩缩容。",
    ),
    Field::new(
        "targetCPUUtilization",
        Kind::count(80, 1, 1000),
        "The average CPU usage to maintain, in percent of the CPU request.",
        "要维持的平均 CPU 用量，以 CPU 请求的百分比表示。",
    ),
];

/// The proxies' `HorizontalPodAutoscaler`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Autoscaling {
    pub(crate) min_replicas: Option<u32>,
    pub(crate) max_replicas: Option<u32>,
    #[serde(rename = "targetCPUUtilization")]
    pub(crate) target_cpu_utilization: u32,
}
