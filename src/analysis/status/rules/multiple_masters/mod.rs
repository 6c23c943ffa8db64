//! A broker group in which several brokers act as master.

use crate::analysis::status::format::{list, printable};
use crate::analysis::status::outcome::Outcome;
use crate::analysis::status::topology::{Group, Topology};
use crate::diagnostic::{Code, Diagnostic, msg};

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
    match group.sync_state.and_then(|state| state.master.as_deref()) {
        Some(elected) => finding
            .note(msg!("the controllers elected `{}`", topology.name(elected)))
            .help(msg!("restart the broker that the controllers did not elect")),
        None => finding.help(msg!("give each broker group its own `brokerName`, and only one broker the `brokerId` 0")),
    }
}
