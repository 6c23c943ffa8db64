//! Fields that fit the cluster into an existing platform: Gateways and autoscaling.

use super::common::ANNOTATIONS_KIND;
use crate::values::StringMap;
use crate::values::schema::{Kind, format};

section! {
    /// A host name at a Gateway.
    Gateway;
    "host" host: String = Kind::optional_text(&format::DOMAIN),
        "The hostname, such as `mq.example.com`. Setting it enables the route.",
        "域名，如 `mq.example.com`。设置后生成路由。";
    "name" name: String = Kind::optional_text(&format::NAME),
        "The name of an existing Gateway.",
        "已有 Gateway 的名称。";
    "namespace" namespace: String = Kind::optional_text(&format::NAMESPACE),
        "The Gateway's namespace. Defaults to the cluster's.",
        "Gateway 所在的命名空间，默认与集群相同。";
    "sectionName" section_name: String = Kind::optional_text(&format::NAME),
        "The Gateway's listener. If empty, the route attaches to every listener that accepts it.",
        "Gateway 的监听器。留空时，路由会挂到所有接受它的监听器上。";
    "port" port: u16 = Kind::port(443),
        "The port that clients connect to, for the addresses that `rmq` prints. Port 443 implies TLS.",
        "客户端连接的端口，用于 `rmq` 输出的地址。443 表示使用 TLS。";
    "annotations" annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations for the route.",
        "路由的注解。";
    "createRoute" create_route: bool = Kind::Switch(true),
        "Whether to render the route. Set it to false if you publish `host` yourself, with any kind of route or \
         Ingress. `name` is then optional.",
        "是否生成路由。如果你用自己的路由或 Ingress 发布 `host`，请设为 false，此时可以不填 `name`。";
}

section! {
    /// The proxies' `HorizontalPodAutoscaler`, which is disabled without `maxReplicas`.
    Autoscaling;
    "minReplicas" min_replicas: Option<u32> = Kind::Number { default: None, min: 1, max: 64 },
        "The smallest number of proxies. Defaults to `proxy.replicas`.",
        "Proxy 数量的下限，默认取 `proxy.replicas`。";
    "maxReplicas" max_replicas: Option<u32> = Kind::Number { default: None, min: 1, max: 64 },
        "The largest number of proxies. Setting it enables autoscaling.",
        "Proxy 数量的上限。设置后启用自动扩缩容。";
    "targetCPUUtilization" target_cpu_utilization: u32 = Kind::count(80, 1, 1000),
        "The average CPU usage to maintain, in percent of the CPU request.",
        "要维持的平均 CPU 用量，以 CPU 请求的百分比表示。";
}
