//! A broker Pod that no workload controller owns.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic};
use crate::k8s::view::WorkloadKind;
use crate::lint::shared::BROKER_ROLES;

pub(crate) const CODE: Code = Code { number: 319, name: "bare-pod" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_owner)],
    suppresses: &[],
};

fn check_owner(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = "broker runs as a bare Pod: it is not recreated if its node fails";
    (server.is_kind(WorkloadKind::Pod) && server.workload.owner.is_none())
        .then(|| Diagnostic::warning(CODE, message).at(server.workload.location).help("use a StatefulSet"))
}
