//! A container without a request or limit that its namespace's `ResourceQuota` counts.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Quotas" and "Limit Ranges".

use std::collections::{BTreeMap, BTreeSet};

use super::{Check, LintContext, Rule};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::view::PodSpec;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 125, name: "quota-rejects-pod" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model_check: None, manifest_checks: &[Check::Global(check_quotas)], suppresses: &[] };

/// The fields of `resources` that a quota can require, as (section, resource).
const AMOUNTS: [(&str, &str); 4] =
    [("requests", "cpu"), ("requests", "memory"), ("limits", "cpu"), ("limits", "memory")];

fn check_quotas(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let required = required_amounts(context);
    if required.is_empty() {
        return;
    }
    for object in context.objects() {
        let amounts = required.get(&object.identity.namespace).or_else(|| required.get(&None));
        let (Some(amounts), Some((_, pod))) = (amounts, PodSpec::find(object.node)) else { continue };
        for container in pod.node().items("initContainers").iter().chain(pod.node().items("containers")) {
            // A request defaults to the limit.
            let is_set =
                |section, name| container.get("resources").is_some_and(|set| has_any(set, &[section, "limits"], name));
            let missing: Vec<String> = amounts
                .iter()
                .filter(|(section, name)| !is_set(*section, *name))
                .map(|(section, name)| format!("{section}.{name}"))
                .collect();
            if !missing.is_empty() {
                let message =
                    msg!("a ResourceQuota rejects this Pod: the container does not set {}", missing.join(", "));
                let help = "add a LimitRange, or set them; values have `resources`, `broker.coordinator.resources` and `initResources`";
                findings.push(
                    Diagnostic::warning(CODE, message)
                        .at(container.get("name").and_then(|name| name.location))
                        .help(help),
                );
            }
        }
    }
}

/// Returns the amounts that a quota counts and no `LimitRange` supplies, by namespace. Ignores scoped quotas.
fn required_amounts(context: &LintContext<'_>) -> BTreeMap<Option<String>, BTreeSet<(&'static str, &'static str)>> {
    let (mut required, mut supplied) = (BTreeMap::<_, BTreeSet<_>>::new(), Vec::new());
    for object in context.objects() {
        let Some(spec) = object.node.get("spec") else { continue };
        let is_quota =
            object.identity.is_kind("", "ResourceQuota") && spec.get("scopes").or(spec.get("scopeSelector")).is_none();
        let ranges = if object.identity.is_kind("", "LimitRange") { spec.items("limits") } else { &[] };
        for (section, name) in AMOUNTS {
            let is_request = section == "requests";
            if is_quota
                && (has_any(spec, &["hard"], &format!("{section}.{name}"))
                    || (is_request && has_any(spec, &["hard"], name)))
            {
                required.entry(object.identity.namespace.clone()).or_default().insert((section, name));
            }
            let sources: &[&str] =
                if is_request { &["default", "max", "defaultRequest", "min"] } else { &["default", "max"] };
            if ranges.iter().any(|range| {
                range.get("type").and_then(Node::as_str) == Some("Container") && has_any(range, sources, name)
            }) {
                supplied.push((object.identity.namespace.clone(), (section, name)));
            }
        }
    }
    for (namespace, amount) in supplied {
        if let Some(amounts) = required.get_mut(&namespace) {
            amounts.remove(&amount);
        }
    }
    required
}

fn has_any(node: &Node, sections: &[&str], name: &str) -> bool {
    sections.iter().any(|section| node.get(section).and_then(|amounts| amounts.get(name)).is_some())
}
