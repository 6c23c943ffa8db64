//! An object whose `apiVersion` is missing, or has been removed from Kubernetes.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::documents::Object;

pub(crate) const CODE: Code = Code { number: 120, name: "removed-api" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Global(check_api_versions)],
    suppresses: &[],
};

/// Each removed API version, the Kubernetes version that removed it, and its replacement.
const REMOVED_API_VERSIONS: [(&str, &str, &str); 9] = [
    ("extensions/v1beta1", "1.16", "apps/v1"),
    ("apps/v1beta1", "1.16", "apps/v1"),
    ("apps/v1beta2", "1.16", "apps/v1"),
    ("networking.k8s.io/v1beta1", "1.22", "networking.k8s.io/v1"),
    ("rbac.authorization.k8s.io/v1beta1", "1.22", "rbac.authorization.k8s.io/v1"),
    ("batch/v1beta1", "1.25", "batch/v1"),
    ("policy/v1beta1", "1.25", "policy/v1"),
    ("autoscaling/v2beta1", "1.25", "autoscaling/v2"),
    ("autoscaling/v2beta2", "1.26", "autoscaling/v2"),
];

/// Reports objects with a removed beta `apiVersion` in the namespaces of the RocketMQ workloads. Skips a
/// `PodSecurityPolicy`, which has no replacement version.
fn check_api_versions(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let namespaces: BTreeSet<Option<&str>> =
        context.inventory.workloads.iter().map(|workload| workload.identity.namespace.as_deref()).collect();
    if namespaces.is_empty() {
        return;
    }
    let objects_with_beta_version = &context.inventory.betas;
    for (version, identity) in objects_with_beta_version {
        // An omitted namespace matches any namespace.
        let shares_namespace = identity
            .namespace
            .as_deref()
            .is_none_or(|name| namespaces.contains(&Some(name)) || namespaces.contains(&None));
        if !shares_namespace || identity.kind == "PodSecurityPolicy" {
            continue;
        }
        let removal = REMOVED_API_VERSIONS.iter().find(|(name, ..)| version.value == *name);
        let Some((name, removed_in, replacement)) = removal else { continue };
        // Both beta versions of Ingress were removed in 1.22, later than the other kinds of `extensions/v1beta1`.
        let (removed_in, help) = if identity.kind == "Ingress" {
            (
                "1.22",
                "use `networking.k8s.io/v1`, with `service.name` and `service.port` in each `backend` and a \
                 `pathType` on each path"
                    .into(),
            )
        } else {
            (*removed_in, msg!("use `{}`", replacement))
        };
        let message = msg!("Kubernetes {} and later reject this object: `{}` was removed", removed_in, name);
        findings.push(version.error(CODE, message).help(help));
    }
}

/// Reports an object that has a kind and a name but no `apiVersion`.
pub(crate) fn check_missing_api_version(object: &Object<'_>) -> Option<Diagnostic> {
    let identity = &object.identity;
    let lacks_version = identity.api_version.is_empty() && !identity.kind.is_empty() && !identity.name.is_empty();
    let message = msg!("Kubernetes rejects {}: it has no `apiVersion`", identity);
    let location = object.node.get("kind").and_then(|kind| kind.location);
    lacks_version
        .then(|| Diagnostic::error(CODE, message).at(location).help("add `apiVersion` at the top of the object"))
}
