//! TLS settings.

use crate::values::schema::{Kind, format};
use crate::values::{Encryption, IssuerKind};

section! {
    /// The TLS mode and certificates.
    Tls;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether name servers, brokers and proxies use TLS. Needs RocketMQ 5.4.0.",
        "NameServer、Broker 和 Proxy 是否使用 TLS。需要 RocketMQ 5.4.0。";
    "mode" mode: Encryption = Kind::Choice { default: "required", words: Encryption::NAMES },
        "`required`: servers refuse clients without TLS. To switch a running cluster, apply `offered` first, then \
         `preferred`: docs/tls.md.",
        "`required`：拒绝不使用 TLS 的客户端。运行中的集群请先用 `offered`，再用 `preferred`：见 docs/zh/tls.md。";
    "secret" secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with the certificate (`tls.crt`) and its private key (`tls.key`, PKCS #8). With an `issuer`, \
         empty takes the name of the cluster with `-tls`.",
        "保存证书（`tls.crt`）和私钥（`tls.key`，PKCS #8 格式）的 Secret。设置了 `issuer` 时可留空，\
         取集群名加 `-tls`。";
    "issuer" issuer: String = Kind::optional_text(&format::NAME),
        "The cert-manager issuer that signs and renews the certificate. Without one, you create the Secret.",
        "cert-manager 中签发并续期证书的 issuer。不设置时由你创建 Secret。";
    "issuerKind" issuer_kind: IssuerKind = Kind::Choice { default: "ClusterIssuer", words: IssuerKind::NAMES },
        "Its kind. An `Issuer` must be in the namespace of the cluster.",
        "issuer 的类型。`Issuer` 须与集群在同一命名空间。";
}
