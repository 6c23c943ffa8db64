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
    model: Some(ModelCheck::Values(
        check_values,
        "manifests do not tell what was meant: each Pod is a broker of its own",
    )),
    manifests: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let replicas = &cluster.brokers.replicas;
    if *cluster.mode == Mode::Standalone && **replicas > 1 {
        diagnostics.push(
            replicas
                .error(CODE, msg!("`mode: standalone` keeps no copies, but a group has {} members", **replicas))
                .label(cluster.mode.location, "the mode")
                .note(
                    "nothing would copy messages between them, and name servers would keep only one of their addresses",
                )
                .help(msg!(
                    "set `broker.groups: {}` for as many brokers, or `mode: controller` for copies",
                    cluster.brokers.groups.value.saturating_mul(**replicas)
                )),
        );
    }
}
