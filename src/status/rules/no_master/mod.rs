//! A broker group without a master that producers can find and reach.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::printable;
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 801, name: "no-master" };

/// Reports broker groups without a reachable master, and a cluster that has no brokers or only read-only masters.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if topology.has_routes && topology.groups.is_empty() {
        let finding = Diagnostic::error(CODE, msg!("no broker is registered with the name servers"));
        return outcome.report(finding.help(msg!(
            "check the broker Pods, their logs and their `namesrvAddr`; if volumes are lost, see \
             docs/guides/recover.md"
        )));
    }
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        check_group(topology, group, outcome);
        check_replica_permissions(topology, group, outcome);
    }
    if topology.snapshot.expected_groups.is_empty() {
        outcome.not_applicable(msg!("a fully stopped broker group is detected only with `RMQ_BROKER_GROUPS`"), None);
    }
    // One read-only group is normal while it is being drained.
    if topology.groups.values().all(|group| group.master().is_some_and(|master| master.is_read_only() == Some(true))) {
        outcome.blocked_groups.extend(topology.groups.keys().map(|name| (*name).to_owned()));
        let finding = Diagnostic::error(CODE, msg!("every master is read-only: producers cannot send"));
        outcome.report(finding.help(msg!("make a broker group writable: its `brokerPermission` must be 6")));
    }
}

/// Reports the replicas that would reject sends after a failover, although their master accepts them.
fn check_replica_permissions(topology: &Topology<'_>, group: &Group<'_>, outcome: &mut Outcome) {
    if group.sync_state.is_none() || group.master().and_then(Broker::is_read_only) != Some(false) {
        return;
    }
    for replica in group.brokers().filter(|broker| broker.is_read_only() == Some(true)) {
        let message = msg!("`{}` is read-only: sends stop if it becomes the master", topology.name(&replica.address));
        outcome.report(Diagnostic::warning(CODE, message).help(msg!("set its `brokerPermission` to 6")));
    }
}

/// Reports `group` unless a broker that the name servers list as its master confirms that role.
fn check_group(topology: &Topology<'_>, group: &Group<'_>, outcome: &mut Outcome) {
    let name = printable(group.name);
    let registered_masters = || group.registered_masters.iter().copied();
    if registered_masters().any(|address| group.is_master(address) == Some(true)) {
        return outcome.pass();
    }
    if registered_masters().any(|address| group.is_master(address).is_none() && !topology.is_broker_down(address)) {
        return outcome.unknown(msg!("the masters of these broker groups did not report their role"), Some(group.name));
    }
    let message = msg!("broker group `{}` has no master: producers cannot send to it", name);
    let mut finding = Diagnostic::error(CODE, message);
    let elected = group.sync_state.and_then(|state| state.master.as_deref());
    if let Some(down) = registered_masters().chain(elected).find(|address| topology.is_broker_down(address)) {
        finding = finding.note(msg!("its last master, `{}`, does not respond", topology.name(down)));
        if topology.is_hung(down) {
            finding = finding.note(msg!("it accepts connections, so its disk or its JVM may hang"));
        }
    }
    if group.members.is_empty() {
        finding = finding.note(msg!("none of its brokers is registered with the name servers"));
    }
    if group.sync_state.is_some() && elected.is_none() {
        finding = finding.note(msg!("the controllers elect only an in-sync replica, and none is available"));
    }
    let finding = match group.master() {
        Some(master) => finding
            .note(msg!("`{}` acts as master, but no name server lists it as such", topology.name(&master.address)))
            .help(msg!("check again after 30 s; then check that this broker can reach the name servers")),
        None => finding.help(msg!(
            "check the group's broker Pods and their logs; do not delete their PVCs, and if volumes \
             are lost, see docs/guides/recover.md"
        )),
    };
    outcome.report_blocked(group.name, finding);
}
