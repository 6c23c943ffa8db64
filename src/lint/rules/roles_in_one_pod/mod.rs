//! A broker that shares its Pod with a name server, a controller or its own replica.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};
use crate::lint::shared::BROKER_ROLES;

pub(crate) const CODE: Code = Code { number: 318, name: "roles-in-one-pod" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Server(BROKER_ROLES, check_colocated_roles),
        Check::Server(BROKER_ROLES, check_colocated_replicas),
    ],
    suppresses: &[],
};

fn check_colocated_roles(context: &LintContext<'_>, broker: &Server<'_>) -> Option<Diagnostic> {
    let name_server_count = || {
        context
            .servers_in_namespace(broker.namespace(), Role::NameServer)
            .iter()
            .map(|server| u64::from(server.workload.count()))
            .sum::<u64>()
    };
    let (message, help) = if context.pod_has_role(broker, Role::NameServer) {
        let message = if name_server_count() == 1 {
            "the broker shares a Pod with the only name server: route lookups fail whenever the Pod restarts"
        } else {
            "the broker shares a Pod with a name server: restarting the Pod stops both"
        };
        (message, "run name servers in separate Pods")
    } else if context.pod_has_role(broker, Role::Controller) {
        (
            "the broker shares a Pod with a controller: a Pod restart stops the controller when failover needs it",
            "run controllers in separate Pods",
        )
    } else {
        return None;
    };
    Some(
        Diagnostic::warning(CODE, message)
            .at(broker.container_spec.get("name").unwrap_or(&broker.container_spec).location)
            .help(help),
    )
}

/// Reports a broker that shares its Pod with another broker of the same group. Skips slaves, so that a master and its
/// slave get one finding.
fn check_colocated_replicas(context: &LintContext<'_>, broker: &Server<'_>) -> Option<Diagnostic> {
    let name = broker.config.value("brokerName")?;
    let is_replica = |other: &Server<'_>| {
        !other.runs_in(broker.container_spec) && other.is_broker() && other.config.value("brokerName") == Some(name)
    };
    (broker.config.value("brokerRole") != Some("SLAVE") && context.servers_in_pod(broker).any(is_replica)).then(|| {
        Diagnostic::warning(CODE, "replicas of one broker group share a Pod, so they fail together")
            .at(broker.container_spec.get("name").unwrap_or(&broker.container_spec).location)
            .help("run each replica in its own Pod, on a different node")
    })
}
