//! Assesses numeric tuning keys. Each is harmless only within a range, and only if its buffers fit in memory.

use std::ops::RangeInclusive;

use super::ChangedSetting;
use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::discovery::DiscoveredComponent;
use crate::plan::comparison::ObjectVersion;
use crate::plan::verdict::{Verdict, harmless_if, unknown};
use crate::plan::workload::Context;

/// The values around each default for which the key changes only performance or timing.
const SAFE_RANGES: [(&str, RangeInclusive<u64>); 18] = [
    ("accessMessageInMemoryMaxRatio", 10..=60),
    // Clients send a heartbeat every 30 s, and one may fail.
    ("channelExpiredTimeout", 70_000..=120_000),
    ("cleanResourceInterval", 1000..=30_000),
    // A proxy renews a push consumer's messages 10 s before they become visible again.
    ("defaultInvisibleTimeMills", 30_000..=60_000),
    ("defaultQueryMaxNum", 1..=1024),
    ("diskMaxUsedSpaceRatio", 10..=95),
    ("flushConsumerOffsetInterval", 1000..=5000),
    ("flushIntervalCommitLog", 10..=500),
    ("flushIntervalConsumeQueue", 100..=10_000),
    ("maxTransferBytesOnMessageInDisk", 65_536..=1_048_576),
    ("maxTransferBytesOnMessageInMemory", 65_536..=1_048_576),
    ("maxTransferCountOnMessageInDisk", 8..=1024),
    ("maxTransferCountOnMessageInMemory", 8..=1024),
    ("serverChannelMaxIdleTimeSeconds", 120..=600),
    ("slaveTimeout", 3000..=10_000),
    ("timerFlushIntervalMs", 100..=5000),
    // A shorter interval uses up `transactionCheckMax` sooner, after which the broker discards the message.
    ("transactionCheckInterval", 30_000..=300_000),
    ("transactionMetricFlushInterval", 1000..=60_000),
];

/// The threads that write due messages: one for each delay level, and those of timers, retries and transactions.
const BACKGROUND_WRITERS: u64 = 24;

/// The buffer size that is assumed to fit if the manifests do not state the direct memory limit.
const ASSUMED_DIRECT_BYTES: u64 = 512 << 20;

/// Returns `None` for a key without a range.
pub(super) fn assess_range(setting: &ChangedSetting<'_>) -> Option<Verdict> {
    let (_, range) = SAFE_RANGES.iter().find(|(key, _)| *key == setting.key)?;
    Some(harmless_if(
        setting.new_number().is_some_and(|number| range.contains(&number)),
        "the value is in the safe range",
    ))
}

/// Returns a verdict if the changed key makes a broker's buffers outgrow its direct memory.
pub(super) fn assess_buffers(context: &Context<'_>, setting: &ChangedSetting<'_>) -> Option<Verdict> {
    if !["maxMessageSize", "sendMessageThreadPoolNums", "endTransactionThreadPoolNums"].contains(&setting.key) {
        return None;
    }
    let [old, new] = [&context.pair.old, &context.pair.new].map(buffer_bytes);
    let jvm = context
        .pair
        .new
        .component(Role::Broker)?
        .container
        .as_ref()
        .and_then(|container| container.memory.jvm.as_ref());
    let available = jvm.and_then(|jvm| jvm.direct.as_ref()).map_or(ASSUMED_DIRECT_BYTES, |direct| direct.value);
    (new > old.max(available)).then(|| {
        unknown(msg!("the threads that store messages can need {} MiB of direct memory: raise its limit", new >> 20))
    })
}

/// RocketMQ's `MessageExtEncoder` allocates a direct buffer of `maxMessageSize` for each thread that stores messages.
fn buffer_bytes(resource: &ObjectVersion<'_>) -> u64 {
    let files = resource.component(Role::Broker).map_or_default(DiscoveredComponent::config_files_or_templates);
    let number = |key: &str| {
        files
            .iter()
            .filter_map(|file| resource.side.inventory.setting(*file, key)?.trim().parse::<u32>().ok())
            .max()
            .map(u64::from)
    };
    let threads = number("sendMessageThreadPoolNums").unwrap_or(4)
        + number("endTransactionThreadPoolNums").unwrap_or(24)
        + BACKGROUND_WRITERS;
    threads.saturating_mul(number("maxMessageSize").unwrap_or(4 << 20))
}
