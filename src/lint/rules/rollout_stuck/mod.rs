//! A Deployment whose rolling update cannot finish.

use super::{Check, LintContext, Rule, Server, Suppression, broker_in_deployment};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};

pub(crate) const CODE: Code = Code { number: 336, name: "rollout-stuck" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(&[Role::Broker, Role::NameServer], check_rollout)],
    suppresses: &[Suppression::InFile(broker_in_deployment::CODE)],
};

/// Reports a rolling update that deadlocks: the old Pod stops only when the new Pod is ready, but the two cannot run
/// together on the only allowed node.
fn check_rollout(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let workload = server.workload;
    // A literal IP address in `brokerIP1` suggests that the broker must stay on one node.
    let is_pinned = workload.node.is_some()
        || server.config.value("brokerIP1").is_some_and(|address| address.parse::<std::net::IpAddr>().is_ok());
    let message = if is_pinned && (workload.is_on_host_network || server.host_port().is_some()) {
        "rolling updates never finish: the new Pod needs host ports that the old Pod holds on the same node"
    } else if workload.node.is_some() && workload.has_anti_affinity(workload) {
        "rolling updates never finish: the new Pod is pinned to the old Pod's node, where anti-affinity blocks it"
    } else {
        return None;
    };
    server
        .has_overlapping_rollout()
        .then(|| Diagnostic::error(CODE, message).at(workload.location).help("set `strategy: {type: Recreate}`"))
}
