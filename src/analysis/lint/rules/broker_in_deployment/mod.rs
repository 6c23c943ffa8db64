//! A broker in a Deployment: the old and the new Pod overlap during a rolling update.

use super::{Check, LintContext, Rule, Server, broker_name_changes};
use crate::analysis::lint::shared::BROKER_ROLES;
use crate::diagnostic::{Code, Diagnostic};

pub(crate) const CODE: Code = Code { number: 337, name: "broker-in-deployment" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model: None, manifests: &[Check::Server(BROKER_ROLES, check_deployment)], suppresses: &[] };

fn check_deployment(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if let Some(finding) = broker_name_changes::check_broker_name(context, server) {
        return Some(finding);
    }
    let message = "each rollout runs two of this broker at once, and what the old one still takes is never read: it is a Deployment";
    let help = "make it a StatefulSet, which stops the old Pod first and keeps its name and its claim";
    server.has_overlapping_rollout().then(|| Diagnostic::warning(CODE, message).at(server.workload.location).help(help))
}
