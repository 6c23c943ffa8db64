//! Checks that the timer store of RocketMQ 5 rewrites pending delayed messages before retention deletes them.
//!
//! A pending timer message is stored only in the commit log. `TimerMessageStore` appends it again ("rolls" it) once per
//! roll window, and skips a message whose commit log file was deleted. The window must be shorter than the retention.

/// The broker settings that decide whether a pending delayed message is appended to the commit log again ("rolled")
/// before retention deletes it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimerConfig {
    /// `timerRollWindowSlot`: the number of slots after which a pending message is appended to the commit log again.
    roll_window_slots: u32,
    /// `timerPrecisionMs`, the length of a slot.
    slot_ms: u32,
    /// `fileReservedTime`: how long commit log files are retained.
    retention_hours: u32,
}

impl TimerConfig {
    /// Reads the settings from broker.conf through `lookup`. Uses RocketMQ's default for a key that is unset.
    pub(crate) fn new(lookup: impl Fn(&str) -> Option<u32>) -> Self {
        Self {
            roll_window_slots: lookup("timerRollWindowSlot").unwrap_or(172_800),
            slot_ms: lookup("timerPrecisionMs").unwrap_or(1000),
            retention_hours: lookup("fileReservedTime").unwrap_or(72),
        }
    }

    /// Returns true if the roll window, after which a pending delayed message is rewritten, is shorter than the
    /// retention. A window of fewer than two slots gives false, because RocketMQ replaces it with its maximum window.
    pub(crate) fn rolls_within_retention(self) -> bool {
        let roll_window_ms = u64::from(self.roll_window_slots) * u64::from(self.slot_ms);
        self.roll_window_slots >= 2 && roll_window_ms < self.retention_ms()
    }

    /// Returns a `timerRollWindowSlot` that spans half of the retention. The other half allows for broker downtime.
    /// Returns `None` if that window has fewer than two slots.
    pub(crate) fn safe_roll_window_slots(self) -> Option<u64> {
        let window_ms = self.retention_ms() / 2;
        let slots = window_ms.checked_div(u64::from(self.slot_ms))?;
        (slots >= 2).then_some(slots)
    }

    fn retention_ms(self) -> u64 {
        u64::from(self.retention_hours) * 3_600_000
    }
}
