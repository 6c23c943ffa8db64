//! A broker Pod that no workload controller owns.

use super::{Check, LintContext, Rule, Server};
use crate::analysis::lint::shared::BROKER_ROLES;
use crate::diagnostic::{Code, Diagnostic};
use crate::k8s::view::WorkloadKind;

pub(crate) const CODE: Code = Code { number: 319, name: "bare-pod" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model: None, manifests: &[Check::Server(BROKER_ROLES, check_owner)], suppresses: &[] };

fn check_owner(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = "nobody starts this broker again when its node is gone: it is a Pod without a workload";
    (server.is_kind(WorkloadKind::Pod) && server.workload.owner.is_none())
        .then(|| Diagnostic::warning(CODE, message).at(server.workload.location).help("make it a StatefulSet"))
}
