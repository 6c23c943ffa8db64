//! A master that stores messages, but does not offer them to consumers. Their lag does not show this.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::consumers::OVERDUE_SECONDS;
use crate::status::format::{duration, size};
use crate::status::outcome::Outcome;
use crate::status::snapshot::{Broker, Properties};
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 814, name: "delivery-blocked" };

/// A healthy broker dispatches this much in less than a second.
const MAX_UNDISPATCHED_BYTES: u64 = 64 << 20;

/// The bit of `brokerPermission` that allows reads.
const READ_PERMISSION: u64 = 4;

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for master in topology.masters(outcome) {
        let name = topology.name(&master.address);
        let read_log = msg!("read the broker's `store.log`, and check its CPU and disk");
        if master.setting_number("brokerPermission").is_some_and(|permission| permission & READ_PERMISSION == 0) {
            let message = msg!("`{}` forbids reads: consumers receive none of its messages", name);
            report(
                outcome,
                Diagnostic::error(CODE, message).help(msg!("set its `brokerPermission` to 6, or to 4 for read-only")),
            );
        }
        match undispatched_bytes(master) {
            None => topology.record_missing(outcome, msg!("these brokers did not report their statistics"), &name),
            Some(0) => outcome.pass(),
            Some(bytes) => {
                let message = msg!(
                    "`{}` has not dispatched {} of messages to its queues: consumers cannot see them",
                    name,
                    size(bytes)
                );
                report(outcome, Diagnostic::error(CODE, message).help(read_log.clone()));
            }
        }
        check_retries(topology, master, &name, outcome);
        if let (Some(seconds @ OVERDUE_SECONDS..), Some(1..)) =
            (master.stat("timerReadBehind"), master.stat("timerCongestNum"))
        {
            let message = msg!("`{}` delivers timer messages {} late", name, duration(seconds));
            report(outcome, Diagnostic::warning(CODE, message).help(read_log));
        }
    }
}

/// A retry or a delayed message is written again when it becomes due, so a full disk keeps it from its consumer.
fn check_retries(topology: &Topology<'_>, master: &Broker, name: &str, outcome: &mut Outcome) {
    let Some(cleaner) = topology.report(master) else {
        if master.disk_percent().is_some_and(|percent| percent > master.stock_full_percent()) {
            outcome.unknown(msg!("these brokers have a full disk, which may block their retries"), Some(name));
        }
        return;
    };
    let finding = if let Some(seconds) = cleaner.waiting_since.and_then(|since| topology.age(since)) {
        let message = msg!(
            "due retries, delayed or timer messages on `{}` have been waiting for room for {}",
            name,
            duration(seconds)
        );
        Diagnostic::warning(CODE, message)
    } else if cleaner.blocks_retries(master) {
        Diagnostic::error(
            CODE,
            msg!("`{}` rejects all writes, so it delivers no retries, delayed or timer messages", name),
        )
    } else {
        return;
    };
    report(outcome, finding.help(msg!("RMQ819 names what fills the disk; to gain room, expand the volume")));
}

/// Returns the dispatch backlog if it is large or stands still, and otherwise 0.
fn undispatched_bytes(master: &Broker) -> Option<u64> {
    // The statistic is briefly negative while a message is being confirmed.
    let behind =
        |stats: &Properties| Some(stats.text("dispatchBehindBytes")?.parse::<i64>().ok()?.max(0).unsigned_abs());
    let first = behind(master.stats.as_ref()?)?;
    if first == 0 {
        return Some(0);
    }
    let second = behind(master.later_stats.as_ref()?)?;
    let [start, end] = master.samples("commitLogMaxOffset")?;
    let is_stuck = end.saturating_sub(second) <= start.saturating_sub(first);
    Some(if is_stuck || first.min(second) > MAX_UNDISPATCHED_BYTES { second } else { 0 })
}

fn report(outcome: &mut Outcome, finding: Diagnostic) {
    outcome.headline = Some(msg!("A master withholds messages from consumers."));
    outcome.report(finding);
}
