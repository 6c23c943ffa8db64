//! A server that lacks one of the agent's repairs: it exits at startup, or runs without the repair.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::printable;
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;
use crate::sys::failed_start::FailedStart;

pub(super) const CODE: Code = Code { number: 817, name: "guard-missing" };

/// The first snapshot revision whose collector reads the guard's config keys.
const FIRST_REVISION: u64 = 2;

/// The config key in which the agent lists the repairs that it could not install, or `none`.
const MISSING_REPAIRS_KEY: &str = "rmqMissingRepairs";

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    check_running_brokers(topology, outcome);
    for start in &topology.snapshot.failed_starts {
        outcome.headline = Some(msg!("A server cannot start, because a required repair is missing."));
        outcome.report(describe_failed_start(start));
    }
}

pub(crate) fn describe_failed_start(start: &FailedStart) -> Diagnostic {
    let [pod, repair, cause] = [&start.pod, &start.repair, &start.cause].map(|text| printable(text));
    Diagnostic::error(CODE, msg!("Pod `{}` cannot start without the repair `{}`: a rollout stops there", pod, repair))
        .note(msg!("the server reports: `{}`", cause))
        .help(msg!(
            "restore the previous `version`, image or config, and delete the Pod if it is not replaced; \
             see docs/guides/upgrade.md"
        ))
}

fn check_running_brokers(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    let has_facts =
        |broker: &Broker| broker.is_enabled("enableControllerMode") || broker.setting(MISSING_REPAIRS_KEY).is_some();
    for group in topology.groups.values() {
        let mut with_config = group.brokers().filter(|broker| broker.config.is_some()).peekable();
        if with_config.peek().is_some() && !with_config.any(has_facts) {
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

fn check_broker(name: &str, broker: Option<&Broker>, outcome: &mut Outcome) {
    let Some(broker) = broker.filter(|broker| broker.config.is_some()) else {
        return outcome.unknown(msg!("these brokers did not report their config"), Some(name));
    };
    if let Some(finding) = check_guard(name, broker) {
        outcome.headline = Some(msg!("The replication guard does not protect every failover."));
        outcome.report(finding);
    }
    match (broker.setting(MISSING_REPAIRS_KEY), broker.setting("rmqReplicationGuard")) {
        (Some("none"), _) => outcome.pass(),
        (Some(""), _) => outcome.unknown(msg!("these brokers sent an empty list of missing repairs"), Some(name)),
        (Some(repairs), _) => {
            let message = msg!("broker `{}` runs without these repairs: `{}`", name, printable(repairs));
            let help = msg!("search its log for `starting without the repair`, which gives the effect and the cause");
            outcome.report(Diagnostic::warning(CODE, message).help(help));
        }
        (None, Some("true")) => {
            if broker.setting("rmqReplicationGuardComplete").is_none() {
                outcome.not_applicable(msg!("the older agent of these brokers reports no partial failure"), Some(name));
            }
            outcome.pass();
        }
        (None, Some(_)) => {}
        (None, None) if broker.is_enabled("enableControllerMode") => {
            outcome.not_applicable(msg!("these brokers declare no replication guard"), Some(name));
        }
        (None, None) => {
            outcome.not_applicable(msg!("these brokers have no agent, or one that lists no repairs"), Some(name));
        }
    }
}

/// `rmq` renders `rmqReplicationGuard=expected`, and the agent replaces that value with `true`. `false` is the user's
/// opt-out. Only older agents publish `failed` and `rmqReplicationGuardComplete`.
fn check_guard(name: &str, broker: &Broker) -> Option<Diagnostic> {
    let missing = || msg!("broker `{}` has no replication guard: a failover can lose acknowledged messages", name);
    let (message, help) = match (broker.setting("rmqReplicationGuard")?, broker.setting("rmqReplicationGuardComplete"))
    {
        ("true", Some("true") | None) => return None,
        ("true", Some(_)) => (
            msg!("broker `{}` has an incomplete replication guard: it can be elected without topics and offsets", name),
            msg!("search its log for `can be elected before`, which gives the cause"),
        ),
        ("false", _) if !broker.is_enabled("enableControllerMode") => return None,
        ("false", _) => {
            (missing(), msg!("remove `rmqReplicationGuard=false` and your `allAckInSyncStateSet` from its config"))
        }
        ("expected", _) => (
            missing(),
            msg!("check that it runs with `-javaagent`, and that its image registers no transaction check listener"),
        ),
        _ => (missing(), msg!("search its log for `cannot install the replication guard`")),
    };
    Some(Diagnostic::warning(CODE, message).help(help))
}
