//! A replicated mode with too few replicas.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `asyncPutMessage`: with fewer replicas than `minInSyncReplicas`, the
//!   broker rejects the message.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::values::{Acknowledge, Mode};

pub(crate) const CODE: Code = Code { number: 404, name: "copies-missing" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(
        check_values,
        "the other replicas may be defined in a file that is not in the input",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports too few replicas per broker group: one in a replicated mode, or two if both must acknowledge each message.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let (replicas, mode) = (&cluster.brokers.replicas, *cluster.mode);
    if !matches!(mode, Mode::Controller | Mode::Replicated) {
        return;
    }
    let finding = match (**replicas, *cluster.brokers.acknowledge) {
        (1, _) => replicas
            .error(CODE, msg!("`mode: {}` needs replication, but each broker group has one replica", mode.as_str()))
            .label(cluster.mode.location, "mode set here")
            .note("with one replica, there is no replication and no failover")
            .help(msg!(
                "set `{}`, or `mode: standalone` for brokers without replication",
                Edit::set("broker.replicas", 3)
            )),
        (2, Acknowledge::TwoCopies) => replicas
            .warning(CODE, "the group rejects messages while either of its two replicas is down")
            .note("with `acknowledge: twoCopies`, a message is acknowledged only when both replicas have it")
            .help(msg!("set `{}`, or `broker.acknowledge: oneCopy`", Edit::set("broker.replicas", 3))),
        _ => return,
    };
    diagnostics.push(finding);
}
