//! Members of a group that nothing keeps equal.
//!
//! Sources:
//! - apache/rocketmq 5.5.0, `RouteInfoManager.java`, `registerBroker`: one address for each broker name and id.

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};
use crate::values::Mode;

pub(super) const CHECK: Check = Check::of_values(
    403,
    "standalone-copies",
    run,
    "manifests do not tell what was meant: each Pod is a broker of its own",
);

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let replicas = &cluster.brokers.replicas;
    if *cluster.mode == Mode::Standalone && **replicas > 1 {
        diagnostics.push(
            replicas
                .error(CHECK.code, say!("`mode: standalone` keeps no copies, but a group has {} members", **replicas))
                .label(cluster.mode.location, "the mode")
                .note(
                    "nothing would copy messages between them, and name servers would keep only one of their addresses",
                )
                .help(say!(
                    "set `broker.groups: {}` for as many brokers, or `mode: controller` for copies",
                    cluster.brokers.groups.value.saturating_mul(**replicas)
                )),
        );
    }
}
