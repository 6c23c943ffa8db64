//! A workload whose selector does not match its Pod template.

use super::{Check, LintContext, Rule};
use crate::diagnostic::{Code, Diagnostic};
use crate::discovery::Workload;
use crate::k8s::view::WorkloadKind;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 121, name: "selector-mismatch" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Workload(check_selector)],
    suppresses: &[],
};

fn check_selector(_: &LintContext<'_>, workload: &Workload, object: &Node) -> Option<Diagnostic> {
    use WorkloadKind::{DaemonSet, Deployment, StatefulSet};
    if !matches!(WorkloadKind::from_name(&workload.identity.kind), Some(Deployment | StatefulSet | DaemonSet)) {
        return None;
    }
    let message = match workload.selector.as_ref().map(|selector| selector.matches(&workload.labels)) {
        Some(true) => return None,
        Some(false) => "Kubernetes rejects this object: its selector does not match its Pod template's labels",
        None => "Kubernetes rejects this object: it has no `selector`",
    };
    let location = object.get("spec").and_then(|spec| spec.get("selector")?.location).or(workload.location);
    Some(Diagnostic::error(CODE, message).at(location).help("set `selector.matchLabels` to the Pod template's labels"))
}
