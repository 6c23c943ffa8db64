//! TLS settings.

use crate::values::schema::{Kind, format};
use crate::values::{Encryption, IssuerKind};

section! {
    /// The TLS mode and certificates.
    Tls;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether name servers, brokers and proxies use TLS. Requires RocketMQ 5.5.0 or later; `mode: standalone` also \
         allows 5.4.0.",
        "NameServer、Broker 和 Proxy 是否使用 TLS。需要 RocketMQ 5.5.0 及以上版本；`mode: standalone` 时也可用 5.4.0。";
    "mode" mode: Encryption = Kind::Choice { default: "required", words: Encryption::NAMES },
        "How TLS is enforced. `offered`: TLS is optional. `preferred`: components also use TLS with each other. \
         `required`: clients without TLS are rejected. On a running cluster, apply them in this order. See \
         docs/tls.md.",
        "TLS 的强制程度。`offered`：TLS 可选。`preferred`：组件之间也使用 TLS。`required`：拒绝不使用 TLS 的客户端。运行中的集群请按此顺序逐步切换：见 docs/zh/tls.md。";
    "secret" secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with the certificate (`tls.crt`) and private key (`tls.key`, PKCS #8). With `issuer`, defaults to \
         the cluster name plus `-tls`.",
        "保存证书（`tls.crt`）和私钥（`tls.key`，PKCS #8 格式）的 Secret。设置了 `issuer` 时可留空，\
         取集群名加 `-tls`。";
    "issuer" issuer: String = Kind::optional_text(&format::NAME),
        "The cert-manager issuer that signs and renews the certificate; a ClusterIssuer unless you set `issuerKind`. \
         If empty, create the Secret yourself.",
        "签发并续期证书的 cert-manager issuer；未设置 `issuerKind` 时指 ClusterIssuer。留空则由你创建 Secret。";
    "issuerKind" issuer_kind: IssuerKind = Kind::Choice { default: "ClusterIssuer", words: IssuerKind::NAMES },
        "The kind of the cert-manager issuer. An `Issuer` must be in the same namespace as the RocketMQ cluster.",
        "issuer 的类型。`Issuer` 须与集群在同一命名空间。";
    "verify" verify: bool = Kind::Switch(false),
        "Whether the components verify each other's certificates against `ca.crt` in the Secret. Pods cannot start \
         without that key, and an expired certificate stops the cluster.",
        "各组件是否用 Secret 中的 `ca.crt` 校验彼此的证书。缺少该键时 Pod 无法启动；证书过期会导致集群停止服务。";
}
