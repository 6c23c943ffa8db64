//! A `zones` value that cannot protect the cluster from a zone outage, or that conflicts with `topologySpread`.
//!
//! Sources:
//! - Kubernetes documentation, "Pod Topology Spread Constraints".
//! - kubernetes/kubernetes, `ValidateSpreadConstraintNotRepeat`: one constraint per `topologyKey` and
//!   `whenUnsatisfiable`.

use super::{ModelCheck, Rule};
use crate::cluster::model::WriteQuorum;
use crate::cluster::{Cluster, Fact};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::discovery::pinned::allowed_label_values;
use crate::k8s::topology::{ZONE_LABEL, is_required_zone_spread, topology_key_location};
use crate::k8s::view::PodSpec;
use crate::yaml::{Node, mapping};

pub(crate) const CODE: Code = Code { number: 339, name: "zone-count" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "only values have the field `zones`")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Checks the number of `zones`, and reports `topologySpread` constraints that duplicate the one that `zones` adds.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(zones) = cluster.zones() else { return };
    if let Some(finding) = check_count(cluster, zones) {
        diagnostics.push(finding);
    }
    for process in cluster.processes().filter(|process| process.zones.is_some()) {
        let pod = Node::generated(mapping([("affinity", process.workload.affinity.value.clone())]));
        let allowed = if process.workload.node_selector.contains_key(ZONE_LABEL) {
            1
        } else {
            allowed_label_values(PodSpec::new(&pod), &[ZONE_LABEL]).map_or(0, |names| names.len())
        };
        if (1..zones.value as usize).contains(&allowed) {
            let message = msg!(
                "`zones` is {}, but the scheduling rules of `{}` allow only {}: Pods can stay Pending",
                zones.value,
                process.role.section(),
                allowed
            );
            diagnostics.push(
                zones
                    .warning(CODE, message)
                    .help("allow more zones in `nodeSelector` and `affinity`, or remove `zones`"),
            );
        }
        if let Some(constraint) = process.workload.topology_spread.iter().find(|node| is_required_zone_spread(node)) {
            let field = format!("{}.topologySpread", process.role.section());
            let message = msg!("`{}` duplicates the constraint that `zones` adds: Kubernetes rejects the Pods", field);
            let error = Diagnostic::error(CODE, message).at(topology_key_location(constraint)).path(field);
            diagnostics.push(error.help("remove this constraint, or remove `zones`"));
        }
    }
}

/// Reports more zones than a broker group has replicas, or two zones if the outage of one loses a quorum.
fn check_count(cluster: &Cluster, zones: &Fact<u32>) -> Option<Diagnostic> {
    let replicas = *cluster.brokers.replicas;
    if zones.value > replicas {
        let message = msg!("`zones` is {}, but each broker group has only {} replica(s)", zones.value, replicas);
        let help = if replicas < 3 {
            "to survive a zone outage, use `mode: controller` with 3 replicas in 3 zones".into()
        } else {
            msg!("set `{}`; the scheduler can still use any of your zones", Edit::set("zones", replicas))
        };
        return Some(zones.warning(CODE, message).note("a broker group uses at most one zone per replica").help(help));
    }
    let pods_after_zone_outage = |pods: u32| pods - pods.div_ceil(zones.value);
    let loses_controller_quorum = cluster
        .controllers
        .iter()
        .any(|controllers| pods_after_zone_outage(*controllers.replicas) <= *controllers.replicas / 2);
    let write_quorum = WriteQuorum::from(cluster).needs;
    let loses_write_quorum = pods_after_zone_outage(replicas) < write_quorum;
    (zones.value == 2 && (loses_controller_quorum || loses_write_quorum)).then(|| {
        zones
            .warning(CODE, "two zones cannot both hold a quorum: the outage of one of them stops producers")
            .help(msg!("set `{}` if the Kubernetes cluster has a third zone", Edit::set("zones", 3)))
    })
}
