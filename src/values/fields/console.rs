//! RocketMQ Dashboard, which the values call `console`.

use super::common::{ANNOTATIONS_KIND, Workload};
use crate::values::schema::{Kind, format};
use crate::values::{ServiceType, StringMap};

section! {
    /// The settings of RocketMQ Dashboard.
    Console { #[serde(flatten)] workload: Workload };
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether the console is rendered.",
        "是否部署控制台。";
    "replicas" replicas: u32 = Kind::count(1, 1, 16),
        "How many there are. With a login, the Service keeps each person on one Pod.",
        "控制台的副本数。启用登录时，Service 会让每个人固定访问同一个 Pod。";
    "image" image: String = Kind::optional_text(&format::IMAGE),
        "The image with its tag. Empty takes the dashboard that fits `version`.",
        "带标签的镜像。留空则取与 `version` 匹配的 Dashboard。";
    "service" service: ServiceType = Kind::Choice { default: "ClusterIP", words: ServiceType::NAMES },
        "The type of the Service. `NodePort` and `LoadBalancer` open the console to others, so they need a login, or \
         `auth.open`.",
        "Service 类型。`NodePort` 和 `LoadBalancer` 会把控制台暴露给其他人，因此须启用登录，或设置 `auth.open`。";
    "nodePort" node_port: u16 = Kind::optional_port(0),
        "The node port with `service: NodePort`. 0 lets Kubernetes choose one.",
        "`service: NodePort` 时的节点端口。0 表示由 Kubernetes 分配。";
    "ingress" ingress: Ingress = Kind::Section(&[Ingress::FIELDS]),
        "Opens the console at a name of your own.",
        "用自己的域名访问控制台。";
    "auth" auth: ConsoleAuth = Kind::Section(&[ConsoleAuth::FIELDS]),
        "Who may use the console: it can delete topics and send messages.",
        "谁可以使用控制台：它能删除主题、发送消息。";
}

section! {
    /// The Ingress of RocketMQ Dashboard.
    Ingress;
    "host" host: String = Kind::optional_text(&format::DOMAIN),
        "The name, such as `console.example.com`, which turns the Ingress on. It needs a login. A path below another \
         name does not work.",
        "访问控制台的域名，如 `console.example.com`。设置后生成 Ingress，并须启用登录。\
         不能放在其他域名的某个路径之下。";
    "className" class_name: String = Kind::optional_text(&format::NAME),
        "The `ingressClassName`. Empty takes the default class.",
        "即 `ingressClassName`。留空则取默认类。";
    "tlsSecret" tls_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with `tls.crt` and `tls.key` for this name. cert-manager creates it if `annotations` name an \
         issuer. Without it, passwords are not encrypted on their way.",
        "保存该域名证书的 Secret，含 `tls.crt` 和 `tls.key`；`annotations` 指定了 issuer 时由 cert-manager 创建。\
         没有它，密码以明文传输。";
    "annotations" annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations of the Ingress, such as `cert-manager.io/cluster-issuer: letsencrypt`.",
        "Ingress 的注解，如 `cert-manager.io/cluster-issuer: letsencrypt`。";
}

impl Ingress {
    /// Returns the port on which ingress controllers serve this Ingress.
    pub fn port(&self) -> u16 {
        if self.tls_secret.is_empty() { 80 } else { 443 }
    }
}

section! {
    /// The login settings of RocketMQ Dashboard.
    ConsoleAuth;
    "existingSecret" existing_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "A Secret with the key `users.properties` and lines such as `user=password,1`, which turns the login on. \
         With `acl.enabled`, people sign in with their RocketMQ accounts instead.",
        "含有 `users.properties` 键的 Secret，每行写作 `user=password,1`。设置后启用登录。使用 `acl.enabled` 时，\
         改用 RocketMQ 账号登录。";
    "open" open: bool = Kind::Switch(false),
        "Lets everyone in who reaches the console. Only for networks where everyone may delete topics.",
        "允许所有能访问控制台的人直接使用。仅适用于人人都可删除主题的网络。";
}
