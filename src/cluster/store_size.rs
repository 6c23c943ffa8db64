//! The part of a broker's volume that holds no messages, and the disk usage at which the agent rejects new ones.
//!
//! docs/sizing.md lists the parts. RocketMQ's other files are sparse, and grow with the messages.

use super::Cluster;
use crate::k8s::size::MIB;
use crate::values::Mode;

/// The disk usage, in percent, at which the agent rejects new messages on a large volume.
pub(crate) const FULL_PERCENT: u64 = 85;

/// The hash slots of the index, the first pages of the consume queues, and the metadata files.
const BASE_BYTES: u64 = 30 * MIB;
const TIMER_WHEEL_BYTES: u64 = 37 * MIB;
/// `RocksDB` preallocates its write-ahead log, once for users and once for rules.
const ACL_BYTES: u64 = 2 * 71 * MIB;

/// What decides how much of a volume is left for messages.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StoreLayout {
    pub(crate) has_timer_wheel: bool,
    pub(crate) has_acl: bool,
    pub(crate) is_dledger: bool,
}

impl StoreLayout {
    /// Reads the layout from broker.conf. `setting` returns the value of a key.
    pub(crate) fn from_config<'a>(is_v5: bool, setting: impl Fn(&str) -> Option<&'a str>) -> Self {
        let is_on = |key| setting(key).map(|value| value.trim().eq_ignore_ascii_case("true"));
        Self {
            has_timer_wheel: is_v5 && is_on("timerWheelEnable") != Some(false),
            has_acl: setting("authenticationMetadataProvider").is_some_and(|class| class.contains(".Local")),
            is_dledger: is_on("enableDLegerCommitLog") == Some(true),
        }
    }

    pub(crate) fn new(cluster: &Cluster) -> Self {
        let setting = |key: &str| cluster.brokers.config_entry(key).map(|entry| entry.value.as_str());
        let own = Self::from_config(cluster.version.is_v5(), setting);
        Self { has_acl: own.has_acl || cluster.acl.is_some(), is_dledger: *cluster.mode == Mode::Dledger, ..own }
    }

    /// Returns the size of a store without messages.
    pub(crate) fn fixed_bytes(self) -> u64 {
        BASE_BYTES + u64::from(self.has_timer_wheel) * TIMER_WHEEL_BYTES + u64::from(self.has_acl) * ACL_BYTES
    }

    /// Returns the disk usage from which the agent rejects new messages. The agent's `Disk.gate` has the same formula.
    pub(crate) fn gate_bytes(self, volume_bytes: u64, file_bytes: u64) -> u64 {
        let share = |percent| volume_bytes / 100 * percent;
        let with_reserve = share(self.percent_with_reserve()).saturating_sub(file_bytes);
        with_reserve.max(self.least_usage(file_bytes)).min(share(FULL_PERCENT))
    }

    /// Returns the smallest volume that has room for the fixed part, for 1.25 commit log files and for the reserve.
    pub(crate) fn minimum_volume_bytes(self, file_bytes: u64) -> u64 {
        let least = self.least_usage(file_bytes);
        let with_reserve = least.saturating_add(file_bytes).div_ceil(self.percent_with_reserve());
        least.div_ceil(FULL_PERCENT).max(with_reserve).saturating_mul(100)
    }

    fn least_usage(self, file_bytes: u64) -> u64 {
        self.fixed_bytes().saturating_add(file_bytes).saturating_add(file_bytes / 4)
    }

    /// The gate is one commit log file below this usage, which is 4% below the usage at which all writes stop.
    fn percent_with_reserve(self) -> u64 {
        if self.is_dledger { 90 } else { 95 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_volume_rejects_messages_earlier() {
        // The columns are in MiB: the volume, one commit log file, the gate and the smallest volume.
        for (is_dledger, volume, file, gate, minimum) in [
            (false, 20_480, 1024, 17_408, 2646),
            (false, 3072, 1024, 1895, 2646),
            (true, 3072, 1024, 1741, 2793),
            (false, 2048, 1024, 1489, 2646),
            (false, 380, 4, 323, 252),
            (false, 192, 4, 164, 252),
        ] {
            let layout = StoreLayout { has_timer_wheel: true, has_acl: true, is_dledger };
            let sizes = [layout.gate_bytes(volume * MIB, file * MIB), layout.minimum_volume_bytes(file * MIB)];
            assert_eq!(sizes.map(|bytes| bytes.div_ceil(MIB)), [gate, minimum], "{volume}");
        }
    }
}
