//! Delayed messages that a broker can discard: on some versions, or with a delay level that exceeds the retention.
//!
//! Sources:
//! - `TimerMessageStore.doPut` in 5.0.0 to 5.3.1: it retries indefinitely on a full disk (`SERVICE_NOT_AVAILABLE`), but
//!   only three times, 50 ms apart, on a stalled one (`OS_PAGE_CACHE_BUSY`).
//! - apache/rocketmq#8980, which added `timerEnableRetryUntilSuccess`.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::rocketmq::delay_levels::longest_delay_seconds;

pub(crate) const CODE: Code = Code { number: 607, name: "timer-message-loss" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "a start script can turn the timer off outside the manifests")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check_version(cluster, diagnostics);
    if !cluster.keeps_unconsumed() {
        diagnostics.extend(check_delay_levels(cluster).into_iter().collect());
    }
}

/// Unlike a timer message, a message with a delay level is not rewritten while it waits.
fn check_delay_levels(cluster: &Cluster) -> Option<Diagnostic> {
    let longest = longest_delay_seconds(cluster.broker_setting("messageDelayLevel")?)?;
    let hours = cluster.broker_setting("fileReservedTime")?.parse::<u64>().ok().filter(|hours| *hours > 0)?;
    if longest <= hours.saturating_mul(3600) {
        return None;
    }

    let entry = ["messageDelayLevel", "fileReservedTime"].iter().find_map(|key| cluster.brokers.config_entry(key))?;
    let message = msg!("messages of the longest delay level are deleted after {} h, before they are due", hours);
    let help = msg!("set `fileReservedTime` above {}, or shorten `messageDelayLevel`", longest / 3600);
    Some(entry.value.warning(CODE, message).help(help))
}

/// Warns if timer messages are enabled on a RocketMQ version that discards them while the disk stalls.
fn check_version(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let version = &cluster.version;
    let mut config = cluster.brokers.config.iter().chain(&cluster.brokers.config_unchecked);
    let timer_wheel_entry = config.rfind(|entry| entry.key.value == "timerWheelEnable");
    let has_timer = version.is_v5() && timer_wheel_entry.is_none_or(|entry| entry.value.eq_ignore_ascii_case("true"));
    if !has_timer || version.can_retry_timer_messages() {
        return;
    }
    let message =
        msg!("brokers on RocketMQ {} discard timer messages that become due while the disk stalls", **version);
    diagnostics.push(
        version
            .warning(CODE, message)
            .note("gRPC consumer retries also use timer messages; delay levels are not affected")
            .help(
                "upgrade to RocketMQ 5.3.3 or later; if you use neither timer messages nor proxies, set \
                 `broker.config.timerWheelEnable: false`",
            ),
    );
}
