//! A broker that shares its Pod with a name server, a controller or its own replica.

use super::{Check, LintContext, Rule, Server};
use crate::analysis::lint::shared::BROKER_ROLES;
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};

pub(crate) const CODE: Code = Code { number: 318, name: "roles-in-one-pod" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: None,
    manifests: &[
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
            "each restart of this broker takes the name server along: no client finds anything meanwhile"
        } else {
            "each restart of this broker takes a name server along"
        };
        (message, "run name servers in Pods of their own")
    } else if context.pod_has_role(broker, Role::Controller) {
        (
            "each restart of this broker takes a controller along, just when one is needed",
            "run controllers in Pods of their own",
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

fn check_colocated_replicas(context: &LintContext<'_>, broker: &Server<'_>) -> Option<Diagnostic> {
    let name = broker.config.value("brokerName")?;
    let is_replica = |other: &Server<'_>| {
        !other.runs_in(broker.container_spec) && other.is_broker() && other.config.value("brokerName") == Some(name)
    };
    (broker.config.value("brokerRole") != Some("SLAVE") && context.servers_in_pod(broker).any(is_replica)).then(|| {
        Diagnostic::warning(CODE, "this broker and its copies are in one Pod, and end together")
            .at(broker.container_spec.get("name").unwrap_or(&broker.container_spec).location)
            .help("give each copy a Pod of its own, on another node")
    })
}
