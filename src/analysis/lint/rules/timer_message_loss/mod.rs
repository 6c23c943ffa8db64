//! A RocketMQ version that can discard timer messages, and has no config key to prevent the loss.
//!
//! Sources:
//! - `TimerMessageStore.doPut` in 5.0.0 to 5.3.1: it retries indefinitely on a full disk (`SERVICE_NOT_AVAILABLE`), but
//!   only three times, 50 ms apart, on a stalled one (`OS_PAGE_CACHE_BUSY`).
//! - apache/rocketmq#8980, which added `timerEnableRetryUntilSuccess`.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 607, name: "timer-message-loss" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model_check: Some(ModelCheck::Values(check_values, "a start script can turn the timer off outside the manifests")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Warns if timer messages are enabled on a RocketMQ version that discards them while the disk stalls.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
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
