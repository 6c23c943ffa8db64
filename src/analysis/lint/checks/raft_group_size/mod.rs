//! A number of Raft members that protects from nothing, or from no more than one less would.
//!
//! Sources:
//! - openmessaging/dledger, `MemberState.java`, lines 209-211: the majority of the members.
//! - apache/rocketmq#3840, members that do not know a new one.

use super::Check;
use crate::cluster::Fact;
use crate::cluster::model::{Brokers, Model, Road};
use crate::diagnostic::{Diagnostic, Diagnostics, say};
use crate::values::Mode;

pub(super) const CHECK: Check = Check::of_model(401, "raft-group-size", run);

/// The members of a group are named in the config of each.
const THREE: &str = "give the group three members, each with all three in `dLegerPeers`";

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    // Each controller can have a workload of its own, with one replica.
    let is_one_of_several = |count: &&Fact<u32>| ***count == 1 && model.controllers.len() > 1;
    let counts =
        model.controllers.iter().map(|controllers| &controllers.replicas).filter(|count| !is_one_of_several(count));
    counts.filter_map(|count| controllers(model.road, count)).for_each(|found| diagnostics.push(found));
    for brokers in model.brokers.iter().filter(|brokers| brokers.is_in(Mode::Dledger) && !may_have_more(brokers)) {
        if let Some(found) = brokers.replicas.as_ref().ok().and_then(|members| finding(model.road, members)) {
            diagnostics.push(found);
        }
    }
}

/// Manifests can hold one member of a group, and its list names the others. An unknown config file may list any number.
fn may_have_more(brokers: &Brokers) -> bool {
    let Ok(config) = &brokers.config else { return true };
    let peers =
        config.iter().find(|entry| entry.key.value == "dLegerPeers").map(|entry| entry.value.split(';').count());
    let members = brokers.replicas.as_ref().map_or(1, |members| **members);
    peers.is_some_and(|peers| peers > usize::try_from(members).unwrap_or(usize::MAX))
}

fn finding(road: Road, members: &Fact<u32>) -> Option<Diagnostic> {
    let finding = match **members {
        1 => members
            .warning(CHECK.code, "a Raft group of one member survives no failure")
            .note("while that broker is down, the group takes and gives out no messages")
            .help(road.sentence("set `broker.replicas: 3`", THREE)),
        2 => members
            .error(CHECK.code, "a Raft group of two members stops when either of them fails")
            .note("two are a majority only together, so they fail more often than a single broker")
            .help(
                road.sentence("set `broker.replicas: 3`, or 1 for a test; capacity grows with `broker.groups`", THREE),
            ),
        even if even % 2 == 0 => members
            .warning(
                CHECK.code,
                say!("a Raft group of {} members survives no more failures than one of {}", even, even - 1),
            )
            .note("the majority of an even number needs one member more")
            .help(road.sentence(
                say!("set `broker.replicas: {}`; capacity grows with `broker.groups`", even - 1),
                say!("give the group {} members; capacity grows with further groups", even - 1),
            )),
        _ => return None,
    };
    Some(finding)
}

/// Controllers are a Raft group too: without a majority of them no master is elected.
fn controllers(road: Road, count: &Fact<u32>) -> Option<Diagnostic> {
    let help = road.sentence(say!("set `{}: 3`", count.field), "run three controllers, each with all three as peers");
    let finding = match **count {
        1 => count
            .warning(CHECK.code, "there is only one controller")
            .note("while it is down, no broker that fails is replaced, and none that restarts comes back"),
        2 => count
            .error(CHECK.code, "two controllers stop when either of them fails")
            .note("two are a majority only together, so they fail more often than a single one"),
        even if even % 2 == 0 => count
            .warning(CHECK.code, say!("{} controllers survive no more failures than {}", even, even - 1))
            .note("the majority of an even number needs one more"),
        _ => return None,
    };
    Some(finding.help(help))
}
