//! A broker in a Deployment: the old and the new Pod overlap during a rolling update.

use super::{Check, LintContext, Rule, Server, broker_name_changes};
use crate::diagnostic::{Code, Diagnostic};
use crate::lint::shared::BROKER_ROLES;

pub(crate) const CODE: Code = Code { number: 337, name: "broker-in-deployment" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_deployment)],
    suppresses: &[],
};

/// Reports a broker whose old and new Pods overlap during a rolling update. The more specific `broker-name-changes`
/// finding takes precedence.
fn check_deployment(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if let Some(finding) = broker_name_changes::check_broker_name(context, server) {
        return Some(finding);
    }
    let message = "broker runs as a Deployment: Pods overlap during a rolling update, and messages sent to the old \
         Pod are never consumed";
    let help = "use a StatefulSet, which stops the old Pod first and keeps the Pod name and PVC";
    server.has_overlapping_rollout().then(|| Diagnostic::warning(CODE, message).at(server.workload.location).help(help))
}
