//! A disk that is almost full, or a master that keeps messages for less than the configured retention.
//!
//! Sources, in RocketMQ 5.5.0: `DefaultMessageStore.CleanCommitLogService`.

use crate::cluster::store_size::FULL_PERCENT;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::{duration, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::{Group, Topology};

pub(super) const CODE: Code = Code { number: 806, name: "disk-pressure" };

/// The check warns this many percentage points before a broker deletes or rejects messages.
const MARGIN_PERCENT: u64 = 5;

/// A forecast needs an hour of messages, and enough of them that they can account for the disk usage.
const MIN_GROWTH_SECONDS: u64 = 3600;
const MIN_GROWTH_PERCENT: u64 = 50;
const MIN_GROWTH_FILES: u64 = 8;

/// Checks the disk usage of every broker, and the effective retention of every master.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    if !topology.require_brokers(outcome) {
        return;
    }
    for group in topology.groups.values() {
        for (address, broker) in &group.members {
            let name = topology.name(address);
            if let Some(broker) = *broker
                && let Some(percent) = broker.disk_percent()
            {
                if broker.keeps_unconsumed() {
                    check_usage_with_cleaner(topology, broker, percent, outcome);
                } else {
                    check_usage(group, broker, &name, percent, outcome);
                }
            } else {
                outcome.unknown(msg!("these brokers did not report their statistics"), Some(&name));
            }
        }
        if let Some(master) = group.master().filter(|master| !master.keeps_unconsumed()) {
            check_retention(topology, group, master, outcome);
        }
    }
}

/// The limit of the agent's cleaner depends on the volume's size, so its report says whether it rejects messages.
fn check_usage_with_cleaner(topology: &Topology<'_>, broker: &Broker, percent: u64, outcome: &mut Outcome) {
    if percent + MARGIN_PERCENT <= FULL_PERCENT {
        return outcome.pass();
    }
    let name = topology.name(&broker.address);
    let help = msg!("RMQ819 names what fills the disk; to gain room, expand the volume");
    let is_rejecting = topology.report(broker).map_or(percent > FULL_PERCENT, |report| !report.rejection.is_empty());
    if is_rejecting && broker.is_master() == Some(true) {
        let message = msg!("the disk of `{}` is {}% full: the broker rejects new messages", name, percent);
        return outcome.report_blocked(&broker.group, Diagnostic::error(CODE, message).help(help));
    }
    let finding = Diagnostic::warning(CODE, msg!("the disk of `{}` is {}% full", name, percent))
        .note(msg!("the broker group rejects new messages from {}%, or earlier on a small volume", FULL_PERCENT));
    outcome.report(finding.help(help));
}

/// Reports a broker whose disk usage, `percent`, is near or above the limit at which it deletes or rejects messages.
fn check_usage(group: &Group<'_>, broker: &Broker, name: &str, percent: u64, outcome: &mut Outcome) {
    let rejects_above = broker.stock_full_percent();
    let deletion_limit = broker.forced_deletion_percent();
    outcome.may_delete_unread |= deletion_limit.is_some_and(|limit| percent + MARGIN_PERCENT > limit);
    let help = msg!("expand the volume, or lower `fileReservedTime` if consumers do not need the old messages");
    if percent > rejects_above {
        let message = msg!("the disk of `{}` is {}% full: the broker rejects new messages", name, percent);
        let finding = Diagnostic::error(CODE, message).help(help);
        return match broker.is_master() {
            Some(true) => outcome.report_blocked(group.name, finding),
            _ => outcome.report(finding),
        };
    }
    let (limit, consequence) = if let Some(deletes_above) = deletion_limit.filter(|limit| *limit < rejects_above) {
        (deletes_above, msg!("above {}%, the broker deletes its oldest messages, even unconsumed ones", deletes_above))
    } else {
        (rejects_above, msg!("above {}%, the broker rejects new messages", rejects_above))
    };
    if percent + MARGIN_PERCENT > limit {
        let message = msg!("the disk of `{}` is {}% full", name, percent);
        outcome.report(Diagnostic::warning(CODE, message).note(consequence).help(help));
    } else if broker.config.is_some() {
        outcome.pass();
    } else {
        outcome.unknown(msg!("these brokers did not report their config"), Some(name));
    }
}

/// Warns if the master's oldest message is younger than its retention, which means that it deletes messages early.
fn check_retention(topology: &Topology<'_>, group: &Group<'_>, master: &Broker, outcome: &mut Outcome) {
    let first_offset = master.stat("commitLogMinOffset");
    if master.stat("commitLogMaxOffset") == Some(0) {
        return;
    }
    // A broker that has never deleted a file keeps every message, however young the oldest one is.
    if first_offset == Some(0) {
        if let Some(finding) = check_growth(topology, group, master) {
            outcome.may_delete_unread = true;
            outcome.report(finding);
        }
        return;
    }
    let oldest_message_age = topology.stat_age(master, "earliestMessageTimeStamp");
    let retention_hours = master.setting_number("fileReservedTime");
    let (Some(_), Some(age), Some(hours)) = (first_offset, oldest_message_age, retention_hours) else {
        return outcome.unknown(msg!("the retention of these broker groups is unknown"), Some(group.name));
    };
    // The margin of a tenth allows for clock differences.
    if age < hours.saturating_mul(3600) / 10 * 9 {
        let (name, kept) = (printable(group.name), duration(age));
        let message =
            msg!("broker group `{}` keeps messages for only {}, but its retention is {} h", name, kept, hours);
        if !master.may_delete_early() {
            let help = msg!("the disk has room, so this is normal after you raise the retention or expand the volume");
            return outcome.report(Diagnostic::info(CODE, message).help(help));
        }
        let finding = Diagnostic::warning(CODE, message)
            .note(msg!("a consumer group that stops for longer than that loses messages"))
            .note(msg!("this is normal for a while after you raise the retention"))
            .help(msg!("expand the volumes, or lower `fileReservedTime` to the retention that they can hold"));
        outcome.may_delete_unread = true;
        outcome.report(finding);
    }
}

/// Warns if the disk reaches the limit for forced deletion within the retention, at the average rate so far.
fn check_growth(topology: &Topology<'_>, group: &Group<'_>, master: &Broker) -> Option<Diagnostic> {
    let age = topology.stat_age(master, "earliestMessageTimeStamp").filter(|age| *age >= MIN_GROWTH_SECONDS)?;
    let stored_files =
        master.stat("commitLogMaxOffset")? / master.setting_number("mappedFileSizeCommitLog").unwrap_or(1 << 30).max(1);
    let percent = master.disk_percent()?;
    let limit = master.forced_deletion_percent()?;
    if percent < MIN_GROWTH_PERCENT || percent + MARGIN_PERCENT > limit || stored_files < MIN_GROWTH_FILES {
        return None;
    }

    let lifetime = age.saturating_mul(limit) / percent;
    let hours =
        master.setting_number("fileReservedTime").filter(|hours| lifetime < hours.saturating_mul(3600) / 10 * 9)?;
    let message = msg!(
        "at its rate so far, broker group `{}` starts to delete messages in {}, long before its retention of {} h ends",
        printable(group.name),
        duration(lifetime - age),
        hours
    );
    let finding =
        Diagnostic::warning(CODE, message).note(msg!("this estimate assumes that the disk holds only messages"));
    Some(finding.help(msg!("expand the volumes, or lower `fileReservedTime` to the retention that they can hold")))
}
