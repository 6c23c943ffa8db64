//! Zone labels for the nodes of a diagram. Values state only the number of zones, not the zone of each node.

use super::{NodeStatus, Setup};
use crate::discovery::Labels;

impl Setup {
    /// Adds a ready Node for each `(node, zone)` pair, so that a [`Failure`](super::Failure) can name the zone.
    /// Diagrams use this for their example zones.
    #[must_use]
    pub fn with_zones(mut self, node_zones: Vec<(String, String)>) -> Self {
        let to_node = |(name, zone)| NodeStatus {
            name,
            zone: Some(zone),
            region: None,
            is_cordoned: false,
            is_ready: true,
            labels: Labels::new(),
        };
        self.status.nodes.extend(node_zones.into_iter().map(to_node));
        self
    }
}
