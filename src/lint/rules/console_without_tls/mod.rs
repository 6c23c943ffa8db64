//! An exposed RocketMQ Dashboard whose login has no TLS.

use super::{ModelCheck, Rule};
use crate::cluster::{Cluster, Login};
use crate::diagnostic::{Code, Diagnostics};

pub(crate) const CODE: Code = Code { number: 714, name: "console-without-tls" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "only values can accept a login without TLS")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(console) = &cluster.console else { return };
    if console.login != Login::None
        && !console.accepts_plaintext
        && let Some(exposure) = console.plaintext_exposure()
    {
        diagnostics.push(
            exposure
                .error(
                    CODE,
                    "the login of RocketMQ Dashboard is exposed without TLS: its passwords can be read on the network",
                )
                .help(
                    "use an Ingress with `tlsSecret` or a Gateway on port 443; on a trusted network, or if a load \
                     balancer adds TLS, set `console.auth.plaintext: true`",
                ),
        );
    }
}
