//! Zones and topology spread constraints.
//!
//! Source: Kubernetes documentation, "Pod Topology Spread Constraints".

use crate::diagnostic::source::Location;
use crate::yaml::Node;

/// The Node label that holds the availability zone.
pub(crate) const ZONE_LABEL: &str = "topology.kubernetes.io/zone";

/// The Node label that holds the region.
pub(crate) const REGION_LABEL: &str = "topology.kubernetes.io/region";

/// Returns the `minDomains` of Pods without a volume, which must be replaced and scaled while one zone is down.
pub(crate) fn zones_for_proxies(zones: u32) -> u32 {
    zones.saturating_sub(1).max(1)
}

/// Returns true if a topology spread constraint counts no Pods, and therefore spreads none. The scheduler treats an
/// empty `labelSelector` like a missing one, unless `matchLabelKeys` adds to it.
pub(crate) fn counts_no_pods(constraint: &Node) -> bool {
    let selector = constraint.get("labelSelector").filter(|selector| selector.as_mapping().is_some());
    let Some(selector) = selector else { return true };
    let labels = selector.get("matchLabels").and_then(Node::as_mapping);
    let has_no_labels = labels.is_none_or(|labels| labels.iter().next().is_none());
    has_no_labels && selector.items("matchExpressions").is_empty() && constraint.items("matchLabelKeys").is_empty()
}

/// Returns true if a topology spread constraint is about zones, and blocks scheduling when it cannot be satisfied.
pub(crate) fn is_required_zone_spread(constraint: &Node) -> bool {
    let text = |field| constraint.get(field).and_then(Node::as_str);
    text("topologyKey") == Some(ZONE_LABEL) && text("whenUnsatisfiable") == Some("DoNotSchedule")
}

/// Returns the location at which findings about a topology spread constraint point.
pub(crate) fn topology_key_location(constraint: &Node) -> Option<Location> {
    constraint.get("topologyKey").and_then(|key| key.location).or(constraint.location)
}
