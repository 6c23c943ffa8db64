//! A master whose send requests wait so long that it answers "broker busy", or soon will.
//!
//! Sources, in RocketMQ 5.5.0: `BrokerFastFailure` and `DefaultMessageStore.isOSPageCacheBusy`.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Broker;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 807, name: "send-queue-waiting" };

/// A wait time above which a broker rejects send requests as "broker busy".
struct WaitLimit {
    /// The broker statistic that reports the current wait, in milliseconds.
    statistic: &'static str,
    /// The config key that sets the limit.
    key: &'static str,
    default_millis: u64,
}

/// How long the oldest request has waited in the send queue. `Mills` is RocketMQ's spelling.
const QUEUE_WAIT: WaitLimit = WaitLimit {
    statistic: "sendThreadPoolQueueHeadWaitTimeMills",
    key: "waitTimeMillsInSendQueue",
    default_millis: 200,
};
/// How long the current write has held the commit log's lock. `Mills` is RocketMQ's spelling.
const WRITE_WAIT: WaitLimit =
    WaitLimit { statistic: "pageCacheLockTimeMills", key: "osPageCacheBusyTimeOutMills", default_millis: 1000 };

/// Checks whether the master of each broker group stores messages, and how long send requests wait there.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for master in topology.masters(outcome) {
        let name = topology.name(&master.address);
        check_master(&name, master, outcome);
        check_rejections(&name, master, outcome);
    }
}

/// Reports a master whose writes fail, whatever the cause, or whose send queue is full.
fn check_rejections(name: &str, master: &Broker, outcome: &mut Outcome) {
    let queued = master.samples("sendThreadPoolQueueSize").map_or(0, |[first, second]| first.min(second));
    let message = if let Some([first, second]) = master.samples("putMessageFailedTimes")
        && second > first
    {
        msg!("writes failed on `{}` during the snapshot: {}", name, second - first)
    } else if master.stat("sendThreadPoolQueueCapacity").is_some_and(|capacity| queued > capacity / 10 * 9) {
        msg!("the send queue of `{}` is almost full: {} requests wait", name, queued)
    } else {
        return;
    };
    outcome.may_affect_producers = true;
    let help = msg!("read the broker's `store.log`, and check its CPU and disk");
    outcome.report(Diagnostic::warning(CODE, message).help(help));
}

/// Warns if commit log writes or queued send requests wait at least half of their limit. Reports only the first such
/// wait.
fn check_master(name: &str, master: &Broker, outcome: &mut Outcome) {
    for limit in [WRITE_WAIT, QUEUE_WAIT] {
        let limit_millis = master.setting_number(limit.key).unwrap_or(limit.default_millis);
        let samples = [&master.stats, &master.later_stats].map(|stats| stats.as_ref()?.number(limit.statistic));
        // A single long wait can be a garbage collection, so both samples must reach half of the limit.
        let threshold_millis = (limit_millis / 2).max(1);
        let has_short_sample = samples.iter().flatten().any(|millis| *millis < threshold_millis);
        if has_short_sample {
            outcome.pass();
            continue;
        }
        let [Some(first), Some(second)] = samples else {
            outcome.unknown(msg!("these brokers did not report their statistics"), Some(name));
            continue;
        };
        let millis = first.min(second);
        let (message, help) = if limit.key == WRITE_WAIT.key {
            (
                msg!("writes to the commit log of `{}` are blocked for at least {} ms", name, millis),
                msg!("use faster disks, or leave more of the container's memory to the page cache"),
            )
        } else {
            (
                msg!("send requests wait at least {} ms in the queue of `{}`", millis, name),
                msg!("check the broker's CPU, disk and replicas; if it is overloaded, add a broker group"),
            )
        };
        let note = msg!("after {} ms (`{}`), producers get `broker busy` errors", limit_millis, limit.key);
        if limit.key == WRITE_WAIT.key && millis > limit_millis {
            return outcome.report_blocked(&master.group, Diagnostic::error(CODE, message).note(note).help(help));
        }
        outcome.may_affect_producers |= millis >= limit_millis;
        return outcome.report(Diagnostic::warning(CODE, message).note(note).help(help));
    }
}
