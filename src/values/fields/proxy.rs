//! The proxies.

use super::common::{
    ANNOTATIONS_KIND, JVM_OPTIONS_FIELD, Jvm, Workload, heap_field, limits_field, requests_field, resources_field,
};
use super::platform::{Autoscaling, Gateway};
use crate::values::schema::{Kind, format};
use crate::values::{ServiceType, StringMap};

section! {
    /// The proxies.
    Proxy { #[serde(flatten)] workload: Workload };
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether to deploy proxies. gRPC clients, including all Python and Node.js clients, require them.",
        "是否部署 Proxy。使用 gRPC 的客户端需要它，例如所有 Python 和 Node.js 客户端。";
    "replicas" replicas: u32 = Kind::count(2, 1, 64),
        "The number of proxies. Any proxy can serve any client.",
        "Proxy 的数量，任何一个都可以服务任何客户端。";
    "autoscaling" autoscaling: Autoscaling = Kind::Section(&[Autoscaling::FIELDS]),
        "A HorizontalPodAutoscaler for the proxies. Enabling it briefly scales a running Deployment to one Pod: see \
         docs/platform.md.",
        "Proxy 的 HorizontalPodAutoscaler。启用时，运行中的 Deployment 会短暂缩到一个 Pod：见 docs/zh/platform.md。";
    "service" service: ServiceType = Kind::Choice { default: "ClusterIP", words: ServiceType::NAMES },
        "The Service type for the proxies. `ClusterIP` serves in-cluster clients only; `NodePort` and `LoadBalancer` \
         also serve external clients.",
        "谁能访问：`ClusterIP` 仅限 Kubernetes 集群内的客户端，`NodePort` 和 `LoadBalancer` 还包括集群外的客户端。";
    "nodePort" node_port: u16 = Kind::port(30_081),
        "With `service: NodePort`, the node port for gRPC clients.",
        "`service: NodePort` 时 gRPC 使用的节点端口。";
    "remotingNodePort" remoting_node_port: u16 = Kind::port(30_080),
        "With `service: NodePort`, the port for both in-cluster and external remoting clients.",
        "`service: NodePort` 时 remoting 客户端使用的端口，集群内外相同。";
    "remotingPort" remoting_port: u16 = Kind::port(8080),
        "The port for remoting clients, except with `service: NodePort`. A TCP gateway must listen on the same port.",
        "remoting 客户端使用的端口（`service: NodePort` 时除外）。TCP 网关必须监听相同的端口。";
    "address" address: String = Kind::optional_text(&format::ADDRESS),
        "The address or hostname for external clients: that of your TCP gateway, or of a node with `service: \
         NodePort` (by default the first in `nodes`). In-cluster remoting clients must reach it too.",
        "集群外客户端连接的地址或域名：你的 TCP 网关，或 `service: NodePort` 时的节点（默认取 `nodes` 中的第一个）。\
         集群内的 remoting 客户端也须能访问它。";
    "ingress" ingress: ProxyIngress = Kind::Section(&[ProxyIngress::FIELDS]),
        "An Ingress for gRPC clients. Remoting clients cannot use it.",
        "供 gRPC 客户端使用的 Ingress。remoting 客户端不能使用它。";
    "gateway" gateway: Gateway = Kind::Section(&[Gateway::FIELDS]),
        "A GRPCRoute for gRPC clients. Remoting clients cannot use it. See docs/platform.md.",
        "供 gRPC 客户端使用的 GRPCRoute。remoting 客户端不能使用它。见 docs/zh/platform.md。";
    "config" config: StringMap = Kind::Settings(&format::CONFIG_KEY),
        "Settings for rmq-proxy.json, validated against `version`. Keys that `rmq` manages are rejected.",
        "rmq-proxy.json 中的键，按 `version` 检查。由 `rmq` 自动生成的键不能在这里设置。";
    "jvm" jvm: Jvm = Kind::Section(&[&[heap_field("512Mi"), JVM_OPTIONS_FIELD]]),
        "JVM settings for the proxies.",
        "Proxy 的 JVM 设置。";
    // A starting proxy must query a name server within three seconds. With TLS, that query can time out if the proxy
    // has less CPU than this default.
    + resources_field(&[&[requests_field(&[("cpu", "500m"), ("memory", "1Gi")]), limits_field(&[])]]);
}

section! {
    /// The Ingress for gRPC clients.
    ProxyIngress;
    "host" host: String = Kind::optional_text(&format::DOMAIN),
        "The hostname, such as `mq.example.com`. Setting it enables the Ingress. Clients connect to port 443.",
        "域名，如 `mq.example.com`。设置后生成 Ingress，客户端连接 443 端口。";
    "className" class_name: String = Kind::optional_text(&format::NAME),
        "The `ingressClassName`. If empty, the default IngressClass is used.",
        "即 `ingressClassName`。留空则取默认类。";
    "tlsSecret" tls_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The TLS Secret for the Ingress. If empty, the Ingress controller's default certificate is used.",
        "Ingress 的 TLS Secret。留空则使用 Ingress 控制器的默认证书。";
    "annotations" annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations for the Ingress. They replace those that `rmq` sets for ingress-nginx.",
        "Ingress 的注解，会覆盖 `rmq` 为 ingress-nginx 设置的同名注解。";
}
