//! A replicated mode with too few replicas.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `asyncPutMessage`: with fewer replicas than `minInSyncReplicas`, the
//!   broker rejects the message.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::values::{Acknowledge, Mode};

pub(crate) const CODE: Code = Code { number: 404, name: "copies-missing" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Values(
        check_values,
        "manifests do not tell what was meant: members can stand in a file that nobody gave",
    )),
    manifests: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let (replicas, mode) = (&cluster.brokers.replicas, *cluster.mode);
    if !matches!(mode, Mode::Controller | Mode::Replicated) {
        return;
    }
    let finding = match (**replicas, *cluster.brokers.acknowledge) {
        (1, _) => replicas
            .error(CODE, msg!("`mode: {}` keeps copies, but a group has one member", mode.as_str()))
            .label(cluster.mode.location, "the mode")
            .note("there would be nobody to copy a message to, and nobody to take over")
            .help("set `broker.replicas: 3`, or `mode: standalone` for brokers without copies"),
        (2, Acknowledge::TwoCopies) => replicas
            .warning(CODE, "while one of the two members is down, no message is taken")
            .note("with `acknowledge: twoCopies` a message counts as stored when both have it")
            .help("set `broker.replicas: 3`, or `broker.acknowledge: oneCopy`"),
        _ => return,
    };
    diagnostics.push(finding);
}
