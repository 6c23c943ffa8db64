//! Measures how long a consumer receives nothing while a message waits for it.

/// A longer interval between two acknowledgements is an outage, during which messages may be unavailable.
const MAX_COUNTED_INTERVAL_MS: u64 = 10_000;

/// The waiting times of one topic's consumer. Times are Unix milliseconds, in the order of the events.
#[derive(Debug, Default)]
#[expect(clippy::struct_field_names, reason = "the suffix is the unit")]
pub(super) struct Stalls {
    /// The time up to which the present stall is counted, if a message has waited since the last delivery.
    counted_until_ms: Option<u64>,
    present_ms: u64,
    pub(super) longest_ms: u64,
    /// When the longest stall ended, or was last observed.
    pub(super) longest_end_ms: u64,
}

impl Stalls {
    /// Records the acknowledgement of a message that the consumer has not received yet.
    pub(super) fn on_available(&mut self, time_ms: u64) {
        self.count(time_ms, MAX_COUNTED_INTERVAL_MS);
        self.counted_until_ms = Some(time_ms);
    }

    /// Records a delivery. `is_undisturbed` means that no outage can explain the time since the last acknowledgement.
    pub(super) fn on_delivery(&mut self, time_ms: u64, is_undisturbed: bool) {
        self.count(time_ms, if is_undisturbed { u64::MAX } else { MAX_COUNTED_INTERVAL_MS });
        self.counted_until_ms = None;
        self.present_ms = 0;
    }

    fn count(&mut self, time_ms: u64, limit_ms: u64) {
        let Some(since_ms) = self.counted_until_ms else { return };
        self.present_ms += time_ms.saturating_sub(since_ms).min(limit_ms);
        if self.present_ms > self.longest_ms {
            self.longest_ms = self.present_ms;
            self.longest_end_ms = time_ms;
        }
    }
}
