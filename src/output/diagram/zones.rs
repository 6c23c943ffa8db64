//! The zones of a diagram. Values state only their number, so the nodes are assigned to the zones in turn.

use std::collections::BTreeMap;

use super::labels;
use super::model::Diagram;
use crate::cluster::Cluster;
use crate::cluster::model::Model;
use crate::i18n::Language;

impl Diagram {
    /// Adds the zones if the values set `zones`, and gives every Pod a node that satisfies the spread.
    ///
    /// A pinned Pod stays on its node. Otherwise Pod `n` of a group runs on node `n`, so the numbers of Pods in two
    /// zones differ by at most one.
    pub(super) fn with_zones_of(mut self, cluster: &Cluster) -> Self {
        let Some(zones) = cluster.zones() else { return self };
        self.zone_count = usize::try_from(zones.value).unwrap_or(0);
        self.may_share_node = false;
        let model = Model::from(cluster);
        let mut pinned_node_by_pod = BTreeMap::new();
        for (pod, node) in model.pod_groups().flat_map(|group| group.pods.iter().zip(&group.nodes)) {
            if let Some(node_index) = self.nodes.iter().position(|candidate| candidate.name == *node) {
                pinned_node_by_pod.insert(pod.as_str(), node_index);
            }
        }
        let is_replicated = self.groups.is_replicated();
        let servers = self.rows.iter_mut().flat_map(|row| row.pods.iter_mut().enumerate());
        // Each standalone broker is a group of its own, so these brokers are numbered across groups.
        let members = self.groups.brokers.iter_mut().flat_map(|group| group.iter_mut().enumerate());
        let brokers = members.enumerate().map(|(index_across_groups, (index_in_group, pod))| {
            let index = if is_replicated { index_in_group } else { index_across_groups };
            (index, pod)
        });
        self.zoned_node_count = self.zone_count;
        for (index, pod) in servers.chain(brokers) {
            let pod_name = format!("{}-{}", self.name, pod.name);
            let node_index = pinned_node_by_pod.get(pod_name.as_str()).copied().unwrap_or(index);
            pod.column = Some(node_index);
            self.zoned_node_count = self.zoned_node_count.max(node_index + 1);
        }
        self
    }

    /// Returns the name of each node with the name of its zone. The list is empty if the diagram has no zones.
    pub fn node_zones(&self) -> Vec<(String, String)> {
        let names = |node: usize| self.zone_of(node).map(|zone| (self.node_name(node), zone_name(zone)));
        (0..self.node_count()).filter_map(names).collect()
    }

    /// Returns the index of a node's zone, or `None` if the diagram has no zones. Nodes are assigned round-robin.
    pub(super) fn zone_of(&self, node_index: usize) -> Option<usize> {
        node_index.checked_rem(self.zone_count)
    }

    /// Returns the nodes of a zone, among the first `node_count` nodes. Nodes are assigned to zones round-robin.
    pub(super) fn nodes_in_zone(&self, zone: usize, node_count: usize) -> impl Iterator<Item = usize> + use<> {
        (zone..node_count).step_by(self.zone_count.max(1))
    }

    /// Returns true if the diagram assigns the user's own nodes to zones. The values do not say where these nodes are.
    pub(super) fn has_example_zones(&self) -> bool {
        self.zone_count > 0 && !self.nodes.is_empty()
    }

    pub(super) fn zone_label(&self, zone: usize, language: Language) -> String {
        let label = if self.has_example_zones() { labels::EXAMPLE_ZONE } else { labels::ZONE };
        label.format(language, &[&(zone + 1).to_string()])
    }

    pub(super) fn is_zone_failed(&self, zone: usize) -> bool {
        self.failed.contains(&zone_name(zone))
    }
}

/// Returns the name that identifies a zone in a simulated failure. No node or Pod can have this name.
pub(super) fn zone_name(zone: usize) -> String {
    format!("zone {}", zone + 1)
}
