//! TLS where RocketMQ does not keep it up.
//!
//! Sources:
//! - RocketMQ 5.4.0, `proxy/.../cert/TlsCertificateManager.java`: the first version that watches the files.
//! - RocketMQ 4.9.7, `remoting/.../NettyClientConfig.java`: `useTLS` is false unless a program sets it, and DLedger
//!   does not.

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};
use crate::rocketmq::Version;
use crate::values::Mode;

pub(super) const CHECK: Check =
    Check::of_values(412, "tls-unfit", run, "options of Java do not say who renews a certificate");

/// The first version whose proxies take a renewed certificate.
const OLDEST: Version = Version::new(5, 4, 0);

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(tls) = &cluster.tls else { return };
    let finding = if cluster.version.value < OLDEST {
        tls.error(CHECK.code, say!("`tls` needs RocketMQ {} or later, and this is {}", OLDEST, *cluster.version)).note(
            "older proxies never reload a renewed certificate, so clients refuse them once the old one has expired",
        )
    } else if *cluster.mode == Mode::Dledger {
        tls.error(CHECK.code, "`tls` does not work with `mode: dledger`")
            .note("the members of a Raft group connect to each other without TLS")
    } else {
        return;
    };
    diagnostics.push(finding.help("use `mode: controller` with `version: 5.5.0`, or take `tls.enabled` out"));
}
