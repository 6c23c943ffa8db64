//! Detects the tool that manages a Corefile's ConfigMap, from its labels and annotations.
//!
//! tests/data/coredns/README.md lists the sources.

use crate::diagnostic::{Diagnostic, code, msg};
use crate::yaml::Node;

const GITOPS_HELP: &str = "commit the printed ConfigMap to its source repository";

/// Tools that manage the ConfigMap, as (label or annotation key, value prefix, tool name, help text).
const MANAGING_TOOLS: [(&str, &str, &str, &str); 8] = [
    (
        "eks.amazonaws.com/component",
        "coredns",
        "the EKS coredns add-on",
        "if you use the add-on, add the names to its configuration: `rmq coredns custom --distribution eks`",
    ),
    (
        "addonmanager.kubernetes.io/mode",
        "Reconcile",
        "the addon manager",
        "on AKS, add the names to coredns-custom: `rmq coredns custom --distribution aks`",
    ),
    (
        "meta.helm.sh/release-name",
        "rke2-coredns",
        "RKE2",
        "add the names to the HelmChartConfig: `rmq coredns custom --distribution rke2`",
    ),
    ("meta.helm.sh/release-name", "", "the next Helm upgrade", "add the names to the Helm release's values too"),
    (
        "dns.operator.openshift.io/owning-dns",
        "",
        "the OpenShift DNS Operator",
        "use `external.advertise: address`, which needs no DNS entries",
    ),
    (
        "k0s.k0sproject.io/stack",
        "",
        "k0s",
        "use `external.advertise: address`, or start k0s with `--disable-components=coredns` and deploy CoreDNS yourself",
    ),
    ("argocd.argoproj.io/tracking-id", "", "Argo CD", GITOPS_HELP),
    ("kustomize.toolkit.fluxcd.io/name", "", "Flux", GITOPS_HELP),
];

/// Warns if another tool would revert changes to the object.
pub(super) fn managed_by_warning(object: &Node) -> Option<Diagnostic> {
    let metadata = object.get("metadata")?;
    let label_or_annotation =
        |key: &str| ["labels", "annotations"].iter().find_map(|field| metadata.get(field)?.get(key));
    MANAGING_TOOLS.iter().find_map(|(key, prefix, owner, help)| {
        let value = label_or_annotation(key)?;
        if !value.as_str().is_some_and(|text| text.starts_with(prefix)) {
            return None;
        }
        let message = msg!("{} reverts this ConfigMap, which removes the added DNS names", owner);
        Some(Diagnostic::warning(code::COREFILE_BEHAVIOUR, message).at(value.location).help(*help))
    })
}
