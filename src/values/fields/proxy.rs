//! The proxies.

use super::common::{JVM_OPTIONS_FIELD, Jvm, Workload, heap_field, limits_field, requests_field, resources_field};
use crate::values::ServiceType;
use crate::values::schema::{Kind, format};

section! {
    /// The proxies.
    Proxy { #[serde(flatten)] workload: Workload };
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether to deploy proxies. gRPC clients, including all Python and Node.js clients, require them.",
        "是否部署 Proxy。使用 gRPC 的客户端需要它，例如所有 Python 和 Node.js 客户端。";
    "replicas" replicas: u32 = Kind::count(2, 1, 64),
        "The number of proxies. Any proxy can serve any client.",
        "Proxy 的数量，任何一个都可以服务任何客户端。";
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
    "address" address: String = Kind::optional_text(&format::ADDRESS),
        "With `service: NodePort`, the node address or hostname for external clients. It must also be reachable inside \
         the cluster. Defaults to the first address in `nodes`.",
        "`service: NodePort` 时集群外客户端连接的地址或域名，指向各节点，在集群内也须可用。\
         留空则取 `nodes` 中的第一个。";
    "jvm" jvm: Jvm = Kind::Section(&[&[heap_field("512Mi"), JVM_OPTIONS_FIELD]]),
        "JVM settings for the proxies.",
        "Proxy 的 JVM 设置。";
    // A starting proxy must query a name server within three seconds. With TLS, that query can time out if the proxy
    // has less CPU than this default.
    + resources_field(&[&[requests_field(&[("cpu", "500m"), ("memory", "1Gi")]), limits_field(&[])]]);
}
