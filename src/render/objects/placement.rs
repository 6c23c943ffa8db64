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

/// Returns the topology spread constraint that spreads the selected Pods across zones. It is only a preference
/// unless the values set `zones`.
///
/// Without `minDomains`, the scheduler counts only the zones that currently have a node. It would put two replicas into
/// one zone, where their volumes then stay, instead of waiting for the cluster autoscaler.
pub(super) fn zone_spread(process: &Process, selector: StringMap) -> Option<yaml::Value> {
    let Some(zones) = &process.zones else { return preferred_zone_spread(process, selector) };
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

/// Kubernetes rejects two equal kinds of constraint, so one of the user's replaces this one.
fn preferred_zone_spread(process: &Process, selector: StringMap) -> Option<yaml::Value> {
    let is_server = matches!(process.role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy);
    let mut keys = process.workload.topology_spread.iter().filter_map(|constraint| constraint.get("topologyKey"));
    (is_server && keys.all(|key| key.as_str() != Some(ZONE_LABEL))).then(|| {
        mapping([
            ("maxSkew", yaml::Value::Int(1)),
            ("topologyKey", ZONE_LABEL.into()),
            ("whenUnsatisfiable", "ScheduleAnyway".into()),
            ("labelSelector", label_selector(selector)),
        ])
    })
}

fn label_selector(labels: StringMap) -> yaml::Value {
    mapping([("matchLabels", string_map_yaml(labels))])
}
