//! Controllers that have lost their quorum, or one of their peers.

use std::collections::BTreeMap;

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::list;
use crate::status::outcome::Outcome;
use crate::status::snapshot::{Controller, Snapshot};
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 804, name: "controller-quorum" };

/// Checks that each Raft group of controllers has a leader and that all its peers respond. Also records the broker
/// groups whose controllers are unknown.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    let snapshot = topology.snapshot;
    for peers in raft_groups(snapshot).values() {
        check_raft_group(topology, peers, outcome);
    }
    if !topology.require_brokers(outcome) {
        return;
    }
    // The collector finds the controllers in the brokers' config.
    for group in topology.groups.values().filter(|group| group.sync_state.is_none()) {
        let broker_with_config = group.brokers().find(|broker| broker.config.is_some());
        let uses_controllers = broker_with_config.map(|broker| broker.is_enabled("enableControllerMode"));
        let has_controllers = !snapshot.controllers.is_empty();
        match (uses_controllers, has_controllers) {
            // The controllers were checked above.
            (Some(_), true) => {}
            (Some(false), false) => outcome.not_applicable(msg!("the brokers use no controllers"), None),
            (Some(true), false) | (None, _) => {
                outcome.unknown(msg!("the controllers of these broker groups are unknown"), Some(group.name));
            }
        }
    }
    if snapshot.controllers.is_empty() && !snapshot.sync_states.is_empty() {
        outcome.unknown(msg!("the state of the controllers is unknown"), None);
    }
}

/// Splits the controllers into Raft groups, because clusters that share name servers can have separate controllers.
/// Controllers that name a common address belong to the same group. The keys of the result are arbitrary IDs.
fn raft_groups(snapshot: &Snapshot) -> BTreeMap<usize, Vec<&Controller>> {
    let mut group_id_by_address: BTreeMap<&str, usize> = BTreeMap::new();
    for (index, controller) in snapshot.controllers.iter().enumerate().filter(|(_, controller)| controller.responded) {
        let peers = || controller.peers.iter().chain(&controller.leader).chain([&controller.address]);
        let group_id = peers().find_map(|peer| group_id_by_address.get(peer.as_str()).copied()).unwrap_or(index);
        group_id_by_address.extend(peers().map(|peer| (peer.as_str(), group_id)));
    }
    // Silent controllers that no other controller names form one more group.
    let mut groups: BTreeMap<usize, Vec<&Controller>> = BTreeMap::new();
    for controller in &snapshot.controllers {
        let group_id = group_id_by_address.get(controller.address.as_str()).copied().unwrap_or(usize::MAX);
        groups.entry(group_id).or_default().push(controller);
    }
    groups
}

/// Reports an error if the controllers in `peers` have no leader, and a warning if they have one but some do not
/// respond.
fn check_raft_group(topology: &Topology<'_>, peers: &[&Controller], outcome: &mut Outcome) {
    let responding = || peers.iter().filter(|peer| peer.responded && peer.is_leader.is_some());
    let silent = peers.iter().filter(|peer| topology.is_silent(&peer.address));
    let silent: Vec<String> = silent.map(|peer| topology.name(&peer.address)).collect();
    let silent_names = || list(silent.iter().map(String::as_str));
    let responding_count = responding().count();
    let counts = msg!("{} of {} controllers respond", responding_count, peers.len());
    let help = msg!(
        "check the controller Pods and their nodes; do not delete their PVCs, and if volumes \
             are lost, see docs/guides/recover.md"
    );
    let has_leader = responding().any(|peer| peer.is_leader == Some(true));
    let knows_of_leader = has_leader || responding().any(|peer| peer.leader.is_some());
    let refusing_count = peers.iter().filter(|peer| topology.is_refusing(&peer.address)).count();
    if !knows_of_leader && (responding_count > 0 || refusing_count * 2 >= peers.len()) {
        let message = msg!("the controllers have no leader: no new master can be elected");
        let finding = Diagnostic::error(CODE, message).note(counts).help(help);
        outcome.report(if silent.is_empty() {
            finding
        } else {
            finding.note(msg!("no response from {}", silent_names()))
        });
    } else if refusing_count > 0 || (has_leader && peers.iter().any(|peer| topology.is_down(&peer.address))) {
        let message = msg!("not all controllers respond: failover needs a quorum of them");
        let finding = Diagnostic::warning(CODE, message).note(counts).note(msg!("no response from {}", silent_names()));
        outcome.report(finding.help(help));
    } else if has_leader && responding_count == peers.len() {
        outcome.pass();
    } else {
        // A NetworkPolicy can hide healthy controllers from the collector.
        outcome.unknown(msg!("the state of the controllers is unknown"), None);
    }
}
