//! A topology spread constraint without a `labelSelector`: it counts no Pods, so it spreads none.
//!
//! `rmq` does not add the selector to such a constraint in the values. The constraint would become effective, and a
//! broker whose volume is in the wrong zone would stay Pending.
//!
//! Sources:
//! - kubernetes/kubernetes, `pkg/scheduler/framework/plugins/podtopologyspread`, `countPodsMatchSelector`.

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::discovery::Workload;
use crate::k8s::topology::{counts_no_pods, topology_key_location};
use crate::yaml::{Mapping, Node, write};

pub(crate) const CODE: Code = Code { number: 340, name: "spread-without-selector" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    // `Both` with an empty model check, because `Values` would state that the rule cannot apply to manifests.
    model_check: Some(ModelCheck::Both(|_, _| (), check_values)),
    manifest_checks: &[Check::Workload(check_workload)],
    suppresses: &[],
};

/// Returns the finding for a constraint. `fields` are the YAML fields that make the constraint effective.
fn finding(constraint: &Node, fields: &str) -> Diagnostic {
    Diagnostic::warning(CODE, "this topology spread constraint selects no Pods, so it spreads none")
        .at(topology_key_location(constraint))
        .note("existing volumes stay in their zone, so an effective constraint can leave a restarted Pod Pending")
        .help(msg!("add `{}`; in `rmq` values, `zones: 3` replaces a constraint for zones", fields))
}

/// Reports the first `topologySpread` constraint without a selector for each component in the values.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for process in cluster.processes() {
        let Some(constraint) = process.workload.topology_spread.iter().find(|node| counts_no_pods(node)) else {
            continue;
        };
        let missing_yaml = format!(
            "labelSelector: {{matchLabels: {{app.kubernetes.io/instance: {}, app.kubernetes.io/component: {}}}}}{}",
            write::scalar(&cluster.release.name),
            process.role.label(),
            if process.role == Role::Broker { ", matchLabelKeys: [rmq.dev/group]" } else { "" }
        );
        diagnostics.push(finding(constraint, &missing_yaml).path(format!("{}.topologySpread", process.role.section())));
    }
}

/// Reports a RocketMQ workload whose topology spread constraint selects no Pods, and suggests the workload's selector.
fn check_workload(context: &LintContext<'_>, workload: &Workload, object: &Node) -> Option<Diagnostic> {
    // Skip a workload that runs no RocketMQ component.
    context.inventory.components_of(workload).next()?;
    let template = object.get_path(&["spec", "template"])?;
    let constraint =
        template.get("spec")?.items("topologySpreadConstraints").iter().find(|node| counts_no_pods(node))?;
    let no_labels = Node::generated(Mapping::new());
    let selector = object.get_path(&["spec", "selector"]).unwrap_or(&no_labels);
    Some(finding(constraint, &format!("labelSelector: {}", write::flow(selector))))
}
