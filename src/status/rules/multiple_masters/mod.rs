//! A broker group in which several brokers act as master.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::{list, printable};
use crate::status::outcome::Outcome;
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 802, name: "multiple-masters" };

/// Reports each broker group with more than one master, and records the brokers whose role is unknown.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        if group.masters.len() > 1 {
            outcome.report(multiple_masters_finding(topology, group));
        }
        for address in group.members.keys() {
            match group.is_master(address) {
                Some(_) => outcome.pass(),
                None => outcome.unknown(msg!("these brokers did not report their role"), Some(&topology.name(address))),
            }
        }
    }
}

fn multiple_masters_finding(topology: &Topology<'_>, group: &Group<'_>) -> Diagnostic {
    let names: Vec<String> = group.masters.iter().map(|master| topology.name(&master.address)).collect();
    let masters = list(names.iter().map(String::as_str));
    let message = msg!("broker group `{}` has {} masters: {}", printable(group.name), names.len(), masters);
    let finding = Diagnostic::error(CODE, message).note(msg!("messages sent to the wrong master can be lost"));
    let finding = finding.note(msg!(
        "a master that rejoins as a replica deletes the messages that only it has, even if its log is shorter"
    ));
    if let Some(elected) = group.sync_state.and_then(|state| state.master.as_deref()) {
        finding
            .note(msg!("the controllers elected `{}`", topology.name(elected)))
            .help(msg!("stop writes to the other master and copy its store, before you restart or reconnect it"))
    } else if group.masters.iter().all(|master| master.is_enabled("enableDLegerCommitLog")) {
        finding.help(msg!(
            "check again, because an election may be under way; then check the connections between the peers"
        ))
    } else if group.masters.iter().any(|master| master.config.is_none() || master.is_enabled("enableControllerMode")) {
        finding.help(msg!("the elected master is unknown: copy the store of each master before you restart any"))
    } else {
        finding.help(msg!("give each master its own `brokerName`, which keeps the messages of both"))
    }
}
