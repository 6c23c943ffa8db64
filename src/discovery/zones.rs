//! Reads the required scheduling rules that determine the zones of a workload's Pods.
//!
//! Source: Kubernetes documentation, "Pod Topology Spread Constraints" and "Assigning Pods to Nodes".

use std::collections::{BTreeMap, BTreeSet};

use super::labels::POD_NAME;
use super::workload::anti_affinity_selector;
use super::{Inventory, NodeConstraint, Selector, Workload, pinned, required_anti_affinity};
use crate::k8s::topology::{REGION_LABEL, ZONE_LABEL, counts_no_pods, is_required_zone_spread};
use crate::k8s::view::PodSpec;
use crate::yaml::{FieldPath, Node, string_map};

/// Labels that a controller adds, and that differ between workloads and between their revisions.
const REVISION_LABELS: [&str; 2] = ["pod-template-hash", "controller-revision-hash"];

/// Labels that differ between the Pods of one StatefulSet.
const PER_POD_LABELS: [&str; 2] = [POD_NAME, "apps.kubernetes.io/pod-index"];

/// The zone rules of a Pod spec.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ZoneConstraints {
    /// The zones that the node selector or node affinity allows; empty if it allows all.
    allowed: Vec<String>,
    /// The Pod anti-affinity terms, followed by the topology spread constraint.
    spreads: Vec<SpreadConstraint>,
    /// A node must match one of these; empty if the Pod has no node selector and no required node affinity.
    node_selectors: Vec<Selector>,
}

/// A required topology spread constraint over zones, or a Pod anti-affinity term expressed as one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SpreadConstraint {
    /// `None` if the constraint counts no other Pods, and therefore spreads none.
    pub(crate) selector: Option<Selector>,
    match_label_keys: Vec<String>,
    pub(crate) max_skew: u32,
    pub(crate) min_domains: u32,
}

impl ZoneConstraints {
    pub(super) fn new(spec: PodSpec<'_>) -> Self {
        let separates_zones =
            |term: &&Node| matches!(term.get("topologyKey").and_then(Node::as_str), Some(ZONE_LABEL | REGION_LABEL));
        let terms = required_anti_affinity(Some(spec.node())).iter().filter(separates_zones);
        let from_anti_affinity = terms.map(anti_affinity_selector).map(SpreadConstraint::one_pod_per_zone);
        let topology_spread =
            spec.node().items("topologySpreadConstraints").iter().find_map(SpreadConstraint::from_node);
        let selected_zone = spec.get_path(&["nodeSelector", ZONE_LABEL]);
        let allowed = match selected_zone.and_then(Node::scalar_to_string) {
            Some(zone) => vec![zone],
            None => pinned::allowed_label_values(spec, &[ZONE_LABEL]).unwrap_or_default(),
        };
        Self {
            allowed,
            spreads: from_anti_affinity.chain(topology_spread).collect(),
            node_selectors: node_selectors(spec),
        }
    }

    /// Returns the zones of the Nodes in the input that can run the Pod; `None` if the input does not show them.
    fn zones_of_nodes(&self, inventory: &Inventory) -> Option<Vec<String>> {
        let mut zones = BTreeSet::new();
        for node in &inventory.live.nodes {
            if self.node_selectors.iter().any(|selector| selector.matches(&node.labels)) {
                zones.insert(node.zone.clone()?);
            }
        }
        (!zones.is_empty()).then(|| zones.into_iter().collect())
    }
}

fn node_selectors(spec: PodSpec<'_>) -> Vec<Selector> {
    let required = string_map(spec.get("nodeSelector"));
    let path = FieldPath::from(["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]);
    let terms = spec.at(&path).map_or(&[][..], |affinity| affinity.items("nodeSelectorTerms"));
    let mut selectors: Vec<Selector> = terms.iter().filter_map(Selector::from_node).collect();
    if selectors.is_empty() && !required.is_empty() {
        selectors.push(Selector::default());
    }
    for selector in &mut selectors {
        selector.labels.clone_from(&required);
    }
    selectors
}

impl SpreadConstraint {
    /// Reads a topology spread constraint. Returns `None` unless it is valid, required and about zones.
    pub(crate) fn from_node(constraint: &Node) -> Option<Self> {
        if !is_required_zone_spread(constraint) {
            return None;
        }
        let number =
            |field| constraint.get(field)?.scalar_to_string()?.parse::<u32>().ok().filter(|number| *number > 0);
        let keys = constraint.items("matchLabelKeys").iter().filter_map(Node::as_str);
        let spreads_nothing = counts_no_pods(constraint) || keys.clone().any(|key| PER_POD_LABELS.contains(&key));
        Some(Self {
            selector: if spreads_nothing { None } else { Selector::from_node(constraint.get("labelSelector")?) },
            match_label_keys: keys.map(str::to_owned).collect(),
            max_skew: number("maxSkew")?,
            min_domains: number("minDomains").unwrap_or(1),
        })
    }

    /// Expresses Pod anti-affinity as `maxSkew: 1` with a `minDomains` that is never reached.
    pub(crate) fn one_pod_per_zone(selector: Option<Selector>) -> Self {
        Self { selector, match_label_keys: Vec::new(), max_skew: 1, min_domains: u32::MAX }
    }

    pub(crate) fn is_anti_affinity(&self) -> bool {
        self.min_domains == u32::MAX
    }

    pub(crate) fn selects(&self, workload: &Workload) -> bool {
        self.selector.as_ref().is_some_and(|selector| selector.matches(&workload.labels))
    }
}

/// Resolves the zone rules of workloads. Workloads with the same constraint get the same [`ZoneSpread`].
#[derive(Default)]
pub(crate) struct ZoneRuleResolver {
    spreads: BTreeMap<String, ZoneSpread>,
}

impl ZoneRuleResolver {
    /// Returns the rule for the Pods of a workload, or `None` if they can run in any zone together.
    pub(crate) fn resolve(&mut self, inventory: &Inventory, workload: &Workload) -> Option<ZoneRule> {
        let constraints = inventory.zone_constraints(workload)?;
        let ZoneConstraints { allowed, spreads, .. } = constraints;
        let of_nodes = constraints.zones_of_nodes(inventory).filter(|_| allowed.is_empty());
        let has_node_constraint = workload.nodes == NodeConstraint::Chosen && of_nodes.is_none();
        let allowed = of_nodes.unwrap_or_else(|| allowed.clone());
        // A constraint spreads only the Pods that it selects.
        let constraint = spreads.iter().find(|constraint| constraint.selects(workload));
        let spread = constraint.map(|constraint| self.resolve_spread(inventory, workload, constraint));
        if spread.is_none() && allowed.is_empty() {
            return None;
        }
        Some(ZoneRule { allowed, has_node_constraint, spread })
    }

    /// Returns the [`ZoneSpread`] of a constraint. Workloads in one namespace share it if their constraints are equal
    /// after `matchLabelKeys` is applied. A revision label in `matchLabelKeys` limits it to one workload.
    fn resolve_spread(
        &mut self,
        inventory: &Inventory,
        workload: &Workload,
        constraint: &SpreadConstraint,
    ) -> ZoneSpread {
        let SpreadConstraint { match_label_keys, max_skew, min_domains, .. } = constraint;
        let mut selector = constraint.selector.clone().unwrap_or_default();
        let own_labels = workload.labels.iter().filter(|(key, _)| match_label_keys.contains(key));
        selector.labels.extend(own_labels.map(|(key, value)| (key.clone(), value.clone())));
        let is_per_workload = match_label_keys.iter().any(|key| REVISION_LABELS.contains(&key.as_str()));
        let scope =
            if is_per_workload { workload.identity.key() } else { format!("{:?}", workload.identity.namespace) };
        let id = self.spreads.len();
        *self.spreads.entry(format!("{scope} {selector:?} {max_skew} {min_domains}")).or_insert_with(|| {
            // The spread counts every Pod that the selector matches, and at least the workload's own Pods.
            let selected_pods = if is_per_workload { 0 } else { inventory.count_pods_matching(workload, &selector) };
            ZoneSpread { id, pods: selected_pods.max(workload.count()), max_skew: *max_skew, min_domains: *min_domains }
        })
    }
}

/// The required scheduling rules that determine the zone of a Pod.
#[derive(Clone, Debug, Default)]
pub(crate) struct ZoneRule {
    /// The zones that the node selector or node affinity allows; empty if it allows all.
    pub(crate) allowed: Vec<String>,
    /// True if the Pod may run only on certain nodes, which may not exist in every zone.
    pub(crate) has_node_constraint: bool,
    pub(crate) spread: Option<ZoneSpread>,
}

/// A required topology spread constraint or Pod anti-affinity across zones.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ZoneSpread {
    /// Identifies the constraint. Pods with the same ID count each other.
    pub(crate) id: usize,
    /// The number of Pods that the constraint counts.
    pub(crate) pods: u32,
    pub(crate) max_skew: u32,
    /// `minDomains`. Anti-affinity is `u32::MAX`, which allows one Pod per zone for any number of zones.
    pub(crate) min_domains: u32,
}
