//! Reports NetworkPolicies that block RocketMQ's required traffic. Each policy gets at most one finding.
//! Traffic that is only possibly blocked is not reported.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::Role;
use crate::connectivity::{self, BlockedConnection, DNS_PORT};
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, msg};
use crate::discovery::Inventory;
use crate::k8s::documents;
use crate::lint::rules;
use crate::yaml::Node;

/// A finding lists at most this many ports and connections.
const MAX_LISTED_PER_FINDING: usize = 10;

/// What one policy blocks.
#[derive(Default)]
struct BlockedTraffic {
    location: Option<Location>,
    ports: BTreeSet<u16>,
    notes: Vec<Message>,
}

impl BlockedTraffic {
    /// Records a blocked port, with a note that says which connection needs it.
    fn add(&mut self, port: u16, note: Message) {
        self.ports.insert(port);
        if self.notes.len() < MAX_LISTED_PER_FINDING && !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }
}

/// Returns a finding for each NetworkPolicy that blocks required RocketMQ traffic.
/// The findings are warnings, because another policy outside the input can allow the traffic.
pub(super) fn report_blocking_policies(inventory: &Inventory, trees: &[Node]) -> Diagnostics {
    let mut policies = BTreeMap::new();
    for object in trees.iter().flat_map(documents::objects) {
        if object.identity.is_kind("networking.k8s.io", "NetworkPolicy") {
            let name = object.node.get_path(&["metadata", "name"]).unwrap_or(object.node);
            policies.insert(object.identity, BlockedTraffic { location: name.location, ..BlockedTraffic::default() });
        }
    }
    if policies.is_empty() {
        return Diagnostics::new();
    }
    let (connections, closed) = connectivity::denied_traffic(inventory, trees);
    for connection in connections.iter().filter(|connection| connection.is_certain) {
        if let Some(blocked) = policies.get_mut(&connection.policy) {
            blocked.add(connection.port, describe_connection(connection));
        }
    }
    for closed_port in closed {
        if let Some(blocked) = policies.get_mut(&closed_port.policy) {
            blocked.add(
                closed_port.port,
                msg!("no client can reach {} on port {}", closed_port.role.noun_phrase(), closed_port.port),
            );
        }
    }
    policies.into_values().filter(|blocked| !blocked.ports.is_empty()).map(blocked_ports_warning).collect()
}

fn describe_connection(connection: &BlockedConnection) -> Message {
    let BlockedConnection { from_role, to_role, port, .. } = *connection;
    if port == DNS_PORT {
        return msg!("{} cannot send DNS queries to port {}", from_role.noun_phrase(), port);
    }
    match (from_role, to_role) {
        (Role::Broker, Role::Broker) => msg!("the replicas of a broker group cannot reach each other on port {}", port),
        (Role::Controller | Role::NameServer, Role::Controller) => {
            msg!("the controllers cannot reach each other on port {}", port)
        }
        _ => msg!("{} cannot reach {} on port {}", from_role.noun_phrase(), to_role.noun_phrase(), port),
    }
}

fn blocked_ports_warning(BlockedTraffic { location, ports, notes }: BlockedTraffic) -> Diagnostic {
    let ports: Vec<String> = ports.iter().take(MAX_LISTED_PER_FINDING).map(u16::to_string).collect();
    let message = msg!("this NetworkPolicy blocks ports that RocketMQ needs: {}", ports.join(", "));
    let help = "add rules that allow these connections; if another policy allows them, lint both together";
    let mut warning = Diagnostic::warning(rules::policy_blocks_port::CODE, message).at(location).help(help);
    for note in notes {
        warning = warning.note(note);
    }
    warning
}
