//! RocketMQ Dashboard, which the values call `console`.

use super::common::{ANNOTATIONS_KIND, Workload};
use super::platform::Gateway;
use crate::values::schema::{Kind, format};
use crate::values::{ServiceType, StringMap};

section! {
    /// The settings of RocketMQ Dashboard.
    Console { #[serde(flatten)] workload: Workload };
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether to deploy RocketMQ Dashboard.",
        "是否部署控制台。";
    "replicas" replicas: u32 = Kind::count(1, 1, 16),
        "The number of RocketMQ Dashboard replicas. If login is enabled, the Service uses session affinity.",
        "控制台的副本数。启用登录时，Service 使用会话亲和性。";
    "image" image: String = Kind::optional_text(&format::IMAGE),
        "The RocketMQ Dashboard image, including its tag. Defaults to a release that is compatible with `version`.",
        "带标签的镜像。留空则取与 `version` 匹配的 Dashboard。";
    "service" service: ServiceType = Kind::Choice { default: "ClusterIP", words: ServiceType::NAMES },
        "The Service type for RocketMQ Dashboard. `NodePort` and `LoadBalancer` expose it externally, so they require \
         a login or `auth.open`.",
        "Service 类型。`NodePort` 和 `LoadBalancer` 会把控制台暴露给其他人，因此须启用登录，或设置 `auth.open`。";
    "nodePort" node_port: u16 = Kind::optional_port(0),
        "With `service: NodePort`, the dashboard's node port. If 0, Kubernetes assigns one.",
        "`service: NodePort` 时的节点端口。0 表示由 Kubernetes 分配。";
    "ingress" ingress: Ingress = Kind::Section(&[Ingress::FIELDS]),
        "An Ingress for RocketMQ Dashboard.",
        "控制台的 Ingress。";
    "gateway" gateway: Gateway = Kind::Section(&[Gateway::FIELDS]),
        "An HTTPRoute for RocketMQ Dashboard, which then requires a login. See docs/platform.md.",
        "控制台的 HTTPRoute，使用时须启用登录。见 docs/zh/platform.md。";
    "auth" auth: ConsoleAuth = Kind::Section(&[ConsoleAuth::FIELDS]),
        "Access control for RocketMQ Dashboard, whose users can delete topics and send messages.",
        "谁可以使用控制台：它能删除主题、发送消息。";
}

section! {
    /// The Ingress of RocketMQ Dashboard.
    Ingress;
    "host" host: String = Kind::optional_text(&format::DOMAIN),
        "The hostname, such as `console.example.com`. Setting it enables the Ingress, which requires a login. \
         Subpaths are not supported.",
        "访问控制台的域名，如 `console.example.com`。设置后生成 Ingress，并须启用登录。\
         不能放在其他域名的某个路径之下。";
    "className" class_name: String = Kind::optional_text(&format::NAME),
        "The `ingressClassName`. If empty, the default IngressClass is used.",
        "即 `ingressClassName`。留空则取默认类。";
    "tlsSecret" tls_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The TLS Secret (`tls.crt`, `tls.key`) for the Ingress. cert-manager creates it if `annotations` specify an \
         issuer. Without TLS, passwords are sent in plain text.",
        "保存该域名证书的 Secret，含 `tls.crt` 和 `tls.key`；`annotations` 指定了 issuer 时由 cert-manager 创建。不使用 TLS 时，密码以明文传输。";
    "annotations" annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations for the Ingress, such as `cert-manager.io/cluster-issuer: letsencrypt`.",
        "Ingress 的注解，如 `cert-manager.io/cluster-issuer: letsencrypt`。";
}

impl Ingress {
    /// Returns the port on which ingress controllers serve this Ingress.
    pub(crate) fn port(&self) -> u16 {
        if self.tls_secret.is_empty() { 80 } else { 443 }
    }
}

section! {
    /// The login settings of RocketMQ Dashboard.
    ConsoleAuth;
    "existingSecret" existing_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "A Secret whose `users.properties` key has lines such as `user=password,1`. Setting it enables login. With \
         `acl.enabled`, ACL super users log in instead.",
        "含有 `users.properties` 键的 Secret，每行写作 `user=password,1`。设置后启用登录。使用 `acl.enabled` 时，\
         改用 ACL 超级用户登录。";
    "open" open: bool = Kind::Switch(false),
        "Whether to allow access without a login, and not only by port forwarding. Anyone who reaches RocketMQ \
         Dashboard can then delete topics.",
        "是否允许不登录就使用控制台，且不限于端口转发。此时能访问控制台的人都可以删除主题。";
    "plaintext" plaintext: bool = Kind::Switch(false),
        "Whether the login may be exposed without TLS. Use only on trusted networks, or if a load balancer adds TLS.",
        "是否允许不使用 TLS 就对外开放登录。仅用于可信网络，或由负载均衡器提供 TLS 的情况。";
}
