//! A Pod or PVC that the `ResourceQuota` or `LimitRange` of its namespace rejects, however little is in use.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{Check, LintContext, Rule};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::admission::Admission;
use crate::k8s::view::PodSpec;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 125, name: "quota-rejects-pod" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Global(check_admission)],
    suppresses: &[],
};

fn check_admission(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut policies = Vec::new();
    for object in context.objects() {
        if object.identity.is_kind("", "ResourceQuota") || object.identity.is_kind("", "LimitRange") {
            policies.push((object.identity.namespace.clone(), to_json(object.node)));
        }
    }
    let mut by_namespace: BTreeMap<&Option<String>, Admission<'_>> = BTreeMap::new();
    for (namespace, policy) in &policies {
        by_namespace.entry(namespace).or_default().add(policy);
    }
    for object in context.objects() {
        let Some(admission) = by_namespace.get(&object.identity.namespace).or_else(|| by_namespace.get(&None)) else {
            continue;
        };
        if let Some((_, pod)) = PodSpec::find(object.node) {
            check_pod(admission, pod, findings);
        }
        let templates = object.node.get("spec").map_or(&[][..], |spec| spec.items("volumeClaimTemplates"));
        let own = object.identity.is_kind("", "PersistentVolumeClaim").then_some(object.node);
        for claim in templates.iter().chain(own) {
            for violation in admission.check_claim(&to_json(claim)) {
                let finding = Diagnostic::warning(CODE, msg!("a LimitRange rejects this PVC: {}", violation.reason));
                let name = claim.get_path(&["metadata", "name"]);
                findings
                    .push(finding.at(name.and_then(|name| name.location)).help("change the size or the LimitRange"));
            }
        }
    }
}

fn check_pod(admission: &Admission<'_>, pod: PodSpec<'_>, findings: &mut Vec<Diagnostic>) {
    let mut locations = BTreeMap::new();
    locations.extend(
        pod.all_containers().filter_map(|container| Some((container.name()?, container.get("name")?.location))),
    );
    let first_location = locations.values().next().copied();
    for violation in admission.admit_pod(&to_json(pod.node())).1 {
        let finding = if violation.is_certain {
            Diagnostic::warning(CODE, msg!("a {} rejects this Pod: {}", violation.kind(), violation.reason))
        } else {
            Diagnostic::info(CODE, msg!("a {} may reject this Pod: {}", violation.kind(), violation.reason))
        };
        let location = violation.container.as_deref().and_then(|name| locations.get(name).copied());
        let help =
            "set the container's `resources`; values also have `broker.coordinator.resources` and `initResources`";
        findings.push(finding.at(location.or(first_location).flatten()).help(help));
    }
}

fn to_json(node: &Node) -> Value {
    serde_json::to_value(node).unwrap_or(Value::Null)
}
