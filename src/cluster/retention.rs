//! Calculates how long a broker's volume keeps messages, and how much a broker deletes when the volume fills up.
//!
//! The agent's cleaner deletes only consumed messages, and rejects new ones on a full disk. RocketMQ's own cleaner
//! runs with `broker.deleteUnconsumed`. Above a disk usage limit, it deletes a batch of the oldest commit log files,
//! regardless of their age and of consumer offsets. docs/sizing.md explains the formulas.
//!
//! Sources, in RocketMQ 5.5.0: `DefaultMessageStore.CleanCommitLogService`, `MappedFileQueue.deleteExpiredFileByTime`
//! and `MessageExtEncoder.calMsgLength`.

use super::Cluster;
use super::store_size::{FULL_PERCENT, StoreLayout};
use crate::diagnostic::{Message, msg};
use crate::values::{Mode, PersistenceType};

/// The broker.conf key for the number of files that one deletion removes.
pub(crate) const BATCH_KEY: &str = "deleteFileBatchMax";

/// The broker.conf key that enables the agent's cleaner. Its value is the user's `fileReservedTime`.
pub(crate) const RESERVED_HOURS_KEY: &str = "rmqReservedHours";

/// The settings that turn RocketMQ's cleaner off, so that a broker whose agent fails deletes nothing. No file is a
/// hundred years old.
pub(crate) const STOCK_CLEANER_OFF: [(&str, &str); 2] =
    [("cleanFileForciblyEnable", "false"), ("fileReservedTime", "876000")];

/// The longest default delay of a retry, in seconds. A message that waits for its retry holds the log.
pub(crate) const LONGEST_RETRY_SECONDS: u64 = 7200;

/// The default of `deleteFileBatchMax`. RocketMQ 4.9 and DLedger always use this batch size.
const DEFAULT_BATCH_FILES: u64 = 10;

/// The default of `mappedFileSizeCommitLog`.
pub(crate) const DEFAULT_FILE_BYTES: u64 = 1 << 30;

/// The bytes that a message uses in addition to its body: 91 for the header, 20 in the consume queue, 20 in the index,
/// and an estimated 100 for the topic and the properties.
const MESSAGE_OVERHEAD_BYTES: u64 = 231;

/// The settings that determine when a broker deletes messages.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Retention {
    /// `broker.persistence.size`. It is the real capacity only if `is_volume_size_known`.
    pub(crate) volume_bytes: u64,
    /// False for `hostPath` and `emptyDir` volumes, which share the node's disk.
    pub(crate) is_volume_size_known: bool,
    pub(crate) layout: StoreLayout,
    /// True with the agent's cleaner.
    pub(crate) keeps_unconsumed: bool,
    /// `fileReservedTime`.
    pub(crate) hours: u64,
    /// The disk usage, in percent, above which a broker deletes unconsumed messages, or else rejects new ones.
    pub(crate) limit_percent: u64,
    /// `mappedFileSizeCommitLog`.
    pub(crate) file_bytes: u64,
    /// The number of commit log files that one deletion removes.
    pub(crate) batch_files: u64,
    /// False for the agent's cleaner, RocketMQ 4.9 and DLedger, which ignore `deleteFileBatchMax`.
    pub(crate) is_batch_configurable: bool,
}

impl Retention {
    /// Reads the settings from the user's broker.conf entries. Unset keys take RocketMQ's defaults: 72 hours and 85%
    /// disk usage. RocketMQ clamps the latter to 30–85%. The batch size defaults to a tenth of the volume.
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let (brokers, persistence) = (&cluster.brokers, &cluster.brokers.persistence);
        let number = |key| brokers.config_number(key).map(u64::from);
        let is_batch_configurable = cluster.version.is_v5() && *cluster.mode != Mode::Dledger;
        let volume_bytes = persistence.size.units();
        let file_bytes = number("mappedFileSizeCommitLog").unwrap_or(DEFAULT_FILE_BYTES).max(1);
        let files_in_tenth_of_volume = volume_bytes / 10 / file_bytes;
        let batch_files = number(BATCH_KEY).unwrap_or(files_in_tenth_of_volume.min(DEFAULT_BATCH_FILES)).max(1);
        // Brokers that ignore the batch size key also ignore the key for the disk usage limit.
        let limit_percent = if is_batch_configurable { number("diskSpaceCleanForciblyRatio") } else { None };
        let stock = Self {
            volume_bytes,
            is_volume_size_known: matches!(persistence.r#type, PersistenceType::Claim | PersistenceType::Local),
            layout: StoreLayout::new(cluster),
            keeps_unconsumed: false,
            hours: number("fileReservedTime").unwrap_or(72),
            limit_percent: limit_percent.unwrap_or(85).clamp(30, 85),
            file_bytes,
            batch_files: if is_batch_configurable { batch_files } else { DEFAULT_BATCH_FILES },
            is_batch_configurable,
        };
        if cluster.keeps_unconsumed() { stock.with_agent(stock.hours) } else { stock }
    }

    /// Returns the settings of the agent's cleaner, which deletes one file at a time.
    pub(crate) fn with_agent(self, hours: u64) -> Self {
        let limit_percent = FULL_PERCENT;
        Self { keeps_unconsumed: true, hours, limit_percent, batch_files: 1, is_batch_configurable: false, ..self }
    }

    /// Returns the `deleteFileBatchMax` that `rmq` adds to broker.conf. Returns `None` if the user sets the key, or if
    /// RocketMQ's default already deletes at most a tenth of the volume.
    pub(crate) fn derived_batch_files(cluster: &Cluster) -> Option<u64> {
        let Self { batch_files, is_batch_configurable, .. } = Self::new(cluster);
        let is_needed = is_batch_configurable && batch_files < DEFAULT_BATCH_FILES;
        (is_needed && cluster.brokers.config_entry(BATCH_KEY).is_none()).then_some(batch_files)
    }

    /// Returns the bytes of messages that the volume holds when deletion starts, or else when the agent rejects sends.
    pub(crate) fn capacity_bytes(self) -> u64 {
        let limit = if self.keeps_unconsumed {
            self.layout.gate_bytes(self.volume_bytes, self.file_bytes)
        } else {
            self.volume_bytes / 100 * self.limit_percent
        };
        limit.saturating_sub(self.layout.fixed_bytes())
    }

    /// Returns the size of the commit log files that one deletion removes.
    pub(crate) fn batch_bytes(self) -> u64 {
        self.batch_files.saturating_mul(self.file_bytes)
    }

    /// Returns the share of the stored messages that one deletion removes, in percent.
    pub(crate) fn batch_percent(self) -> u64 {
        (self.batch_bytes().saturating_mul(100) / self.capacity_bytes().max(1)).min(100)
    }

    /// Returns the highest write rate, in bytes per second, at which no message is deleted before it expires.
    /// A file expires with its newest message, so the volume must hold one file more than the retention period.
    pub(crate) fn max_bytes_per_second(self) -> u64 {
        self.capacity_bytes().saturating_sub(self.file_bytes) / self.seconds().max(1)
    }

    /// Returns the age of the oldest message just after a deletion, in seconds. Returns `None` if the volume holds the
    /// whole retention period at this write rate.
    pub(crate) fn seconds_kept_if_full(self, bytes_per_second: u64) -> Option<u64> {
        let kept_bytes = self.capacity_bytes().saturating_sub(self.batch_bytes());
        (bytes_per_second > self.max_bytes_per_second()).then(|| kept_bytes / bytes_per_second)
    }

    /// Returns for how many seconds a consumer group can stop before the agent rejects messages. The oldest file stays
    /// as long as one of its messages is unconsumed.
    pub(crate) fn backlog_seconds(self, bytes_per_second: u64) -> u64 {
        self.capacity_bytes().saturating_sub(self.file_bytes) / bytes_per_second.max(1)
    }

    /// Returns the recommended volume size for a write rate, in GiB, rounded up to two significant digits.
    ///
    /// The messages of one retention period fill two thirds of that volume, which leaves room for growth.
    pub(crate) fn recommended_gibibytes(self, bytes_per_second: u64) -> u64 {
        let retained_bytes = u128::from(bytes_per_second) * u128::from(self.seconds());
        let minimum_bytes = retained_bytes + u128::from(self.file_bytes + self.layout.fixed_bytes());
        // Size for the default disk usage limit of 85%: 50% above the messages, 25% above the minimum, and at least
        // three commit log files. Then scale the size to the configured limit.
        let at_default_limit = (retained_bytes * 3 / 2).max(minimum_bytes * 5 / 4).max(u128::from(self.file_bytes) * 3);
        let scaled = at_default_limit * 85 / u128::from(self.limit_percent);
        // The agent keeps one more file, and at most a tenth of the volume, in reserve.
        let with_reserve = (minimum_bytes + u128::from(self.file_bytes)) * 10 / 9;
        let gibibytes = scaled.max(if self.keeps_unconsumed { with_reserve } else { 0 }).div_ceil(1 << 30);
        let gibibytes = u64::try_from(gibibytes).unwrap_or(u64::MAX);
        let step = two_digit_step(gibibytes);
        gibibytes.div_ceil(step).saturating_mul(step)
    }

    /// Returns the configured retention period, in seconds.
    pub(crate) fn seconds(self) -> u64 {
        self.hours * 3600
    }
}

/// Returns the rounding step that keeps two significant digits of `number`: 1 for 87, and 100 for 1234.
fn two_digit_step(number: u64) -> u64 {
    10_u64.pow(number.checked_ilog10().unwrap_or(0).saturating_sub(1))
}

impl Cluster {
    /// Returns true if brokers keep a message until it is consumed, which needs the agent.
    pub(crate) fn keeps_unconsumed(&self) -> bool {
        self.has_agent() && !self.brokers.deletes_unconsumed
    }

    /// Returns the size of one message body in bytes: `traffic.size`, which defaults to 1 KiB.
    pub(crate) fn message_bytes(&self) -> u64 {
        self.brokers.traffic.size.units()
    }

    /// Returns the bytes per second that each broker stores if the cluster receives `per_second` messages per second.
    /// Assumes that the messages are distributed evenly across the broker groups.
    pub(crate) fn broker_bytes_per_second(&self, per_second: u32) -> u64 {
        let total = u64::from(per_second) * (self.message_bytes() + MESSAGE_OVERHEAD_BYTES);
        total.div_ceil(u64::from(*self.brokers.groups).max(1))
    }

    /// Returns `traffic.perSecond`, if the values set it.
    pub(crate) fn messages_per_second(&self) -> Option<u32> {
        self.brokers.traffic.per_second
    }

    /// Returns the highest rate of messages at which the volumes hold the whole retention period, rounded down to two
    /// significant digits.
    pub(crate) fn max_messages_per_second(&self) -> u64 {
        let total = Retention::new(self).max_bytes_per_second().saturating_mul(u64::from(*self.brokers.groups));
        let rate = total / (self.message_bytes() + MESSAGE_OVERHEAD_BYTES);
        rate - rate % two_digit_step(rate)
    }
}

/// Formats an estimated duration, such as "about 4 hours". Long durations are rounded down, so that a retention that is
/// slightly too short is not shown as the configured one.
pub(crate) fn approximate_duration(seconds: u64) -> Message {
    match seconds {
        0..10 => msg!("less than 10 seconds"),
        // Seconds up to 5 minutes, minutes up to 3 hours, then hours: rounded to the nearest below 5 hours.
        10..300 => msg!("about {} seconds", seconds),
        300..10_800 => msg!("about {} minutes", seconds / 60),
        10_800..18_000 => msg!("about {} hours", (seconds + 1800) / 3600),
        _ => msg!("about {} hours", seconds / 3600),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GIB: u64 = 1 << 30;

    /// Returns RocketMQ's default retention settings for a volume of this size and this deletion batch size.
    fn retention(volume_gibibytes: u64, batch_files: u64) -> Retention {
        Retention {
            volume_bytes: volume_gibibytes * GIB,
            is_volume_size_known: true,
            layout: StoreLayout { has_timer_wheel: true, has_acl: false, is_dledger: false },
            keeps_unconsumed: false,
            hours: 72,
            limit_percent: 85,
            file_bytes: GIB,
            batch_files,
            is_batch_configurable: true,
        }
    }

    #[test]
    fn a_larger_batch_shortens_the_retention() {
        // 1000 messages of 1 KiB per second, plus overhead, fill a 20 GiB volume to its limit in about 240 minutes.
        // Each deleted 1 GiB file removes about 14 minutes of messages.
        let minutes =
            |batch_files| retention(20, batch_files).seconds_kept_if_full(1_255_000).map(|seconds| seconds / 60);
        assert_eq!([minutes(2), minutes(10), minutes(20)], [Some(212), Some(98), Some(0)]);
    }

    #[test]
    fn the_recommended_volume_holds_the_whole_retention() {
        for (hours, limit_percent) in [(1, 85), (72, 85), (72, 30), (8760, 60)] {
            for bytes_per_second in [1, 232, 4500, 12_550, 1_255_000, 5_000_000_000] {
                let small = Retention { hours, limit_percent, ..retention(1, 1) };
                let volume_bytes = small.recommended_gibibytes(bytes_per_second) * GIB;
                let shortened = Retention { volume_bytes, ..small }.seconds_kept_if_full(bytes_per_second);
                assert_eq!(shortened, None, "{bytes_per_second} B/s for {hours} h at {limit_percent} %");

                let keeping = small.with_agent(hours);
                let volume_bytes = keeping.recommended_gibibytes(bytes_per_second) * GIB;
                assert!(Retention { volume_bytes, ..keeping }.backlog_seconds(bytes_per_second) >= hours * 3600);
            }
        }
    }
}
