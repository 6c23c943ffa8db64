//! TLS that is enabled on a RocketMQ version or in a mode without full TLS support.
//!
//! Sources:
//! - RocketMQ 5.4.0, `proxy/.../cert/TlsCertificateManager.java`: the first version that watches the files.
//! - RocketMQ 4.9.7, `remoting/.../NettyClientConfig.java`: `useTLS` is false unless a program sets it, and DLedger
//!   does not.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::rocketmq::Version;
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 412, name: "tls-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "JVM options do not show how a certificate is renewed")),
    manifest_checks: &[],
    suppresses: &[],
};

/// The first version whose proxies reload a renewed certificate.
const MIN_TLS_VERSION: Version = Version::new(5, 4, 0);

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(tls) = &cluster.tls else { return };
    let finding = if cluster.version.value < MIN_TLS_VERSION {
        tls.error(
            CODE,
            msg!("`tls` requires RocketMQ {} or later, but the version is {}", MIN_TLS_VERSION, *cluster.version),
        )
        .note("older proxies do not reload a renewed certificate, so clients reject them after the old one expires")
    } else if *cluster.mode == Mode::Dledger {
        tls.error(CODE, "`tls` does not work with `mode: dledger`").note("Raft peers connect to each other without TLS")
    } else {
        return;
    };
    diagnostics.push(finding.help("use `mode: controller` with `version: 5.5.0`, or remove `tls.enabled`"));
}
