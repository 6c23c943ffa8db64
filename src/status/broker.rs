//! Interprets one broker's config and statistics.

use super::snapshot::{Broker, Properties};
use crate::cluster::retention::RESERVED_HOURS_KEY;

/// The bit of `brokerPermission` that allows writes.
const WRITE_PERMISSION: u64 = 2;

impl Broker {
    pub(super) fn setting(&self, key: &str) -> Option<&str> {
        self.config.as_ref()?.text(key)
    }

    pub(super) fn setting_number(&self, key: &str) -> Option<u64> {
        self.config.as_ref()?.number(key)
    }

    pub(super) fn is_enabled(&self, key: &str) -> bool {
        self.setting(key) == Some("true")
    }

    fn latest_stats(&self) -> Option<&Properties> {
        self.later_stats.as_ref().or(self.stats.as_ref())
    }

    /// Returns a statistic from the most recent sample.
    pub(super) fn stat(&self, key: &str) -> Option<u64> {
        self.latest_stats()?.number(key)
    }

    /// Returns a statistic from both samples.
    pub(super) fn samples(&self, key: &str) -> Option<[u64; 2]> {
        Some([self.stats.as_ref()?.number(key)?, self.later_stats.as_ref()?.number(key)?])
    }

    pub(super) fn is_version_4(&self) -> bool {
        self.latest_stats().and_then(|stats| stats.text("brokerVersionDesc")).is_some_and(|name| name.starts_with("V4"))
    }

    /// Returns the disk usage above which RocketMQ itself rejects all writes.
    pub(super) fn stock_full_percent(&self) -> u64 {
        // RocketMQ clamps the limit. Version 4.9 has no such key, and uses the default.
        self.setting_number("diskSpaceWarningLevelRatio").unwrap_or(90).clamp(35, 90)
    }

    /// Returns true if RocketMQ's cleaner is off, so that only the agent deletes messages.
    pub(super) fn keeps_unconsumed(&self) -> bool {
        self.setting(RESERVED_HOURS_KEY).is_some()
    }

    pub(super) fn retention_hours(&self) -> Option<u64> {
        self.setting_number(RESERVED_HOURS_KEY).or_else(|| self.setting_number("fileReservedTime"))
    }

    /// Returns the disk usage above which the broker deletes messages of any age; `None` if it never does.
    pub(super) fn forced_deletion_percent(&self) -> Option<u64> {
        // RocketMQ clamps the limit. Version 4.9 has no such key, and uses the default.
        let percent = self.setting_number("diskSpaceCleanForciblyRatio").unwrap_or(85).clamp(30, 85);
        (self.setting("cleanFileForciblyEnable") != Some("false")).then_some(percent)
    }

    /// Returns true if the disk usage forces deletions, or may have done so before the last batch was deleted.
    pub(super) fn may_delete_early(&self) -> bool {
        let (Some(limit), Some(percent)) = (self.forced_deletion_percent(), self.disk_percent()) else { return false };
        let deleted = self.stat("commitLogMinOffset").unwrap_or(0);
        let stored = self.stat("commitLogMaxOffset").unwrap_or(0).saturating_sub(deleted).max(1);
        let file_size = self.setting_number("mappedFileSizeCommitLog").unwrap_or(1 << 30);
        let batch = self.setting_number("deleteFileBatchMax").unwrap_or(10).saturating_mul(file_size).min(deleted);
        percent.saturating_mul(stored.saturating_add(batch)) / stored + 1 >= limit
    }

    /// Returns whether the broker reports being the master; `None` if its role is unknown.
    pub(super) fn is_master(&self) -> Option<bool> {
        let id = self.setting("brokerId");
        if let Some(has_master_role) = self.ha.as_ref().and_then(|ha| ha.is_master) {
            // A broker that waits for an election has a master's role, but not yet the ID 0.
            return Some(has_master_role && id.is_none_or(|id| id == "0"));
        }
        if id? != "0" {
            return Some(false);
        }
        self.setting("brokerRole").map(|role| role != "SLAVE")
    }

    pub(super) fn is_read_only(&self) -> Option<bool> {
        self.setting_number("brokerPermission").map(|permission| permission & WRITE_PERMISSION == 0)
    }

    /// Returns the usage of the commit log's disk or of the consume queues' disk, whichever is higher, in percent.
    pub(super) fn disk_percent(&self) -> Option<u64> {
        let commit_log = self.percent("commitLogDiskRatio")?;
        Some(commit_log.max(self.percent("consumeQueueDiskRatio").unwrap_or(0)))
    }

    fn percent(&self, key: &str) -> Option<u64> {
        let ratio: f64 = self.latest_stats()?.text(key)?.parse().ok()?;
        // Round to the nearest percentage without a lossy cast. A ratio outside 0 to 1 gives `None`.
        (0..=100_u8).find(|percent| (ratio * 100.0 - f64::from(*percent)).abs() <= 0.5).map(u64::from)
    }
}
