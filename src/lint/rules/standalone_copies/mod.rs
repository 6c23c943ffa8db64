//! Several replicas in `standalone` mode, which has no replication.
//!
//! Sources:
//! - apache/rocketmq 5.5.0, `RouteInfoManager.java`, `registerBroker`: one address for each broker name and id.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 403, name: "standalone-copies" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(
        check_values,
        "manifests do not show the intended mode: each Pod is an independent broker",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let replicas = &cluster.brokers.replicas;
    if *cluster.mode == Mode::Standalone && **replicas > 1 {
        diagnostics.push(
            replicas
                .error(CODE, msg!("`mode: standalone` has no replication, but each group has {} replicas", **replicas))
                .label(cluster.mode.location, "mode set here")
                .note(
                    "the brokers would not replicate messages, and name servers would keep only one address per group",
                )
                .help(msg!(
                    "use `mode: controller` for replication, or `broker.replicas: 1` with `broker.groups: {}` for \
                     independent brokers",
                    cluster.brokers.groups.value.saturating_mul(**replicas)
                )),
        );
    }
}
