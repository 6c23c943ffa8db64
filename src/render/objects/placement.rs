//! The scheduling rules that keep replicas on different nodes and in different zones.

use super::metadata::{StringMap, string_map_yaml};
use crate::cluster::{Process, Role};
use crate::k8s::topology::{ZONE_LABEL, zones_for_proxies};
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
    let zones = process.zones.as_ref()?;
    let is_proxy = process.role == Role::Proxy;
    let min_domains = if is_proxy { zones_for_proxies(zones.value) } else { zones.value };
    let mut fields = vec![
        ("maxSkew", yaml::Value::Int(1)),
        ("minDomains", i64::from(min_domains).into()),
        ("topologyKey", ZONE_LABEL.into()),
        ("whenUnsatisfiable", "DoNotSchedule".into()),
        ("labelSelector", label_selector(selector)),
    ];
    if is_proxy {
        // During a rolling update of a Deployment, only the new Pods count. Otherwise they can end up in one zone.
        fields.push(("matchLabelKeys", sequence(["pod-template-hash".into()])));
        // The nodes of a failed zone are tainted. If that zone counted, each other zone would admit only one Pod.
        fields.push(("nodeTaintsPolicy", "Honor".into()));
    }
    Some(mapping(fields))
}

fn label_selector(labels: StringMap) -> yaml::Value {
    mapping([("matchLabels", string_map_yaml(labels))])
}
