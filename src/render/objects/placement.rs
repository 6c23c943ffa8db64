//! The scheduling rules that keep replicas on different nodes and in different zones.

use super::metadata::{StringMap, string_map_yaml};
use crate::cluster::{Process, Role};
use crate::k8s::topology::ZONE_LABEL;
use crate::render::subtree::{mapping, sequence};
use crate::values::AntiAffinity;
use crate::yaml;

/// Returns the Pod anti-affinity that spreads the selected Pods across nodes.
pub(super) fn anti_affinity(kind: AntiAffinity, selector: StringMap) -> yaml::Value {
    let term = mapping([("topologyKey", "kubernetes.io/hostname".into()), ("labelSelector", label_selector(selector))]);
    let rule = match kind {
        AntiAffinity::None => return mapping::<&str>([]),
        AntiAffinity::Required => ("requiredDuringSchedulingIgnoredDuringExecution", sequence([term])),
        AntiAffinity::Preferred => {
            let weighted = mapping([("weight", yaml::Value::Int(100)), ("podAffinityTerm", term)]);
            ("preferredDuringSchedulingIgnoredDuringExecution", sequence([weighted]))
        }
    };
    mapping([("podAntiAffinity", mapping([rule]))])
}

/// Returns the topology spread constraint that spreads the selected Pods across zones, if the values set `zones`.
///
/// Without `minDomains`, the scheduler counts only the zones that currently have a node. It would put two replicas into
/// one zone, where their volumes then stay, instead of waiting for the cluster autoscaler.
pub(super) fn zone_spread(process: &Process, selector: StringMap) -> Option<yaml::Value> {
    let zones = process.workload.zones.as_ref()?;
    // During a rolling update of a Deployment, only the new Pods count. Otherwise they can end up in one zone.
    let match_label_keys =
        (process.role == Role::Proxy).then(|| ("matchLabelKeys", sequence(["pod-template-hash".into()])));
    let fields = [
        ("maxSkew", yaml::Value::Int(1)),
        ("minDomains", i64::from(zones.value).into()),
        ("topologyKey", ZONE_LABEL.into()),
        ("whenUnsatisfiable", "DoNotSchedule".into()),
        ("labelSelector", label_selector(selector)),
    ];
    Some(mapping(fields.into_iter().chain(match_label_keys)))
}

fn label_selector(labels: StringMap) -> yaml::Value {
    mapping([("matchLabels", string_map_yaml(labels))])
}
