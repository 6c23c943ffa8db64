//! Members of one Raft group that may run on one node: its loss can take the majority away.
//!
//! Sources:
//! - openmessaging/dledger, `MemberState.java`, lines 209-211: the majority of the members.
//! - Kubernetes documentation, "Assigning Pods to Nodes".

use super::Check;
use crate::cluster::model::{Model, Road};
use crate::diagnostic::Diagnostics;
use crate::values::{AntiAffinity, Mode};

pub(super) const CHECK: Check = Check::of_model(309, "shared-node", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(anti_affinity), Ok(replicas)) = (&brokers.anti_affinity, &brokers.replicas) else { continue };
        // A group that is spread over several workloads is reported once, at the workload of its master.
        let is_told = model.road == Road::Manifests && brokers.known_teams().is_ok_and(<[_]>::is_empty);
        if **anti_affinity == AntiAffinity::Required || **replicas < 2 || is_told {
            continue;
        }
        diagnostics.push(
            anti_affinity
                .warning(CHECK.code, "members of one broker group may run on the same node")
                .note(if brokers.is_in(Mode::Dledger) || brokers.is_in(Mode::Controller) {
                    "when that node dies, the group can lose its majority and stops taking messages"
                } else {
                    "when that node dies, several copies of a message are gone at once"
                })
                .help(model.road.sentence(
                    in_values(model.nodes.len() >= **replicas as usize),
                    "with a node for each, add a required pod anti-affinity on kubernetes.io/hostname; `rmq post-render --harden` adds it unless the Pods are pinned to one node",
                )),
        );
    }
}

/// Without a node for each, a member that must not share one would wait for ever.
fn in_values(is_roomy: bool) -> &'static str {
    if is_roomy {
        "set `broker.antiAffinity: required`"
    } else {
        "with a node for each member, set `broker.antiAffinity: required`"
    }
}
