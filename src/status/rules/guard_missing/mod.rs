//! A broker that should have the replication guard, but runs without it or without a part of it.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 817, name: "guard-missing" };

/// The first snapshot revision whose collector reads the guard's config keys.
const FIRST_REVISION: u64 = 2;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        let mut with_config = group.brokers().filter(|broker| broker.config.is_some()).peekable();
        if with_config.peek().is_some() && with_config.all(|broker| !broker.is_enabled("enableControllerMode")) {
            outcome.not_applicable(msg!("only `controller` mode has a replication guard"), None);
        } else if topology.snapshot.revision < FIRST_REVISION {
            outcome.not_collected(msg!("this older snapshot does not say whether the replication guard runs"), None);
        } else if group.members.is_empty() {
            outcome.unknown(msg!("no broker is registered"), Some(group.name));
        } else {
            for (address, broker) in &group.members {
                check_broker(&topology.name(address), *broker, outcome);
            }
        }
    }
}

/// `rmq` renders `rmqReplicationGuard=expected`, and the agent replaces that value with `true` or `failed`.
fn check_broker(name: &str, broker: Option<&Broker>, outcome: &mut Outcome) {
    let Some(broker) = broker.filter(|broker| broker.config.is_some()) else {
        return outcome.unknown(msg!("these brokers did not report their config"), Some(name));
    };
    let missing = || msg!("broker `{}` has no replication guard: a failover can lose acknowledged messages", name);
    let (message, help) = match (broker.setting("rmqReplicationGuard"), broker.setting("rmqReplicationGuardComplete")) {
        (None, _) => return outcome.not_applicable(msg!("these brokers declare no replication guard"), Some(name)),
        (Some("true"), Some("true")) => return outcome.pass(),
        (Some("true"), None) => {
            outcome.not_applicable(msg!("the older agent of these brokers reports no partial failure"), Some(name));
            return outcome.pass();
        }
        (Some("true"), Some(_)) => (
            msg!("broker `{}` has an incomplete replication guard: it can be elected without topics and offsets", name),
            msg!("search its log for `can be elected before`, which gives the cause"),
        ),
        (Some("expected"), _) => (
            missing(),
            msg!("check that it runs with `-javaagent`, and that its image registers no transaction check listener"),
        ),
        (Some(_), _) => (missing(), msg!("search its log for `cannot install the replication guard`")),
    };
    outcome.headline = Some(msg!("The replication guard does not protect every failover."));
    outcome.report(Diagnostic::warning(CODE, message).help(help));
}
