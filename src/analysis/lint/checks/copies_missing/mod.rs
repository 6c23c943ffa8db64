//! A mode that keeps copies, and too few brokers to keep them.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `asyncPutMessage`: fewer members than `minInSyncReplicas` refuse the
//!   message.

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};
use crate::values::{Acknowledge, Mode};

pub(super) const CHECK: Check = Check::of_values(
    404,
    "copies-missing",
    run,
    "manifests do not tell what was meant: members can stand in a file that nobody gave",
);

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let (replicas, mode) = (&cluster.brokers.replicas, *cluster.mode);
    if !matches!(mode, Mode::Controller | Mode::Replicated) {
        return;
    }
    let found = match (**replicas, *cluster.brokers.acknowledge) {
        (1, _) => replicas
            .error(CHECK.code, say!("`mode: {}` keeps copies, but a group has one member", mode.word()))
            .label(cluster.mode.location, "the mode")
            .note("there would be nobody to copy a message to, and nobody to take over")
            .help("set `broker.replicas: 3`, or `mode: standalone` for brokers without copies"),
        (2, Acknowledge::TwoCopies) => replicas
            .warning(CHECK.code, "while one of the two members is down, no message is taken")
            .note("with `acknowledge: twoCopies` a message counts as stored when both have it")
            .help("set `broker.replicas: 3`, or `broker.acknowledge: oneCopy`"),
        _ => return,
    };
    diagnostics.push(found);
}
