//! Measures gaps: the intervals in which no message was acknowledged.

use std::time::Duration;

/// An injected fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The description of the fault.
    pub name: String,
    /// The time of injection, in Unix milliseconds.
    pub injected_at_ms: u64,
}

/// An interval without acknowledgements, in Unix milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Gap {
    /// The time of the preceding acknowledgement.
    pub begin: u64,
    /// The time of the next acknowledgement, or the time at which the producer stopped.
    pub end: u64,
}

impl Gap {
    pub fn length(&self) -> Duration {
        Duration::from_millis(self.end.saturating_sub(self.begin))
    }
}

/// Returns a producer's longest interval without acknowledgements.
///
/// The time before the first acknowledgement is client startup, and is excluded. The time after the last
/// acknowledgement is included, because the outage may still have been in progress when the producer stopped.
pub fn find_longest_gap(ack_times_ms: &[u64], started_ms: u64, stopped_ms: u64) -> Gap {
    intervals_between_acks(ack_times_ms, started_ms, stopped_ms).into_iter().max_by_key(Gap::length).unwrap_or_default()
}

/// Returns the longest gap of each fault. A gap is an interval without acknowledgements.
///
/// A gap belongs to every fault that is injected during the gap. If there is none, it belongs to the preceding fault.
pub fn longest_gap_per_fault(ack_times_ms: &[u64], started_ms: u64, stopped_ms: u64, faults: &[Fault]) -> Vec<Gap> {
    let mut longest = vec![Gap::default(); faults.len()];
    for gap in intervals_between_acks(ack_times_ms, started_ms, stopped_ms) {
        let is_within_gap = |fault: &Fault| (gap.begin..gap.end).contains(&fault.injected_at_ms);
        let preceding_fault_ms =
            faults.iter().filter(|fault| fault.injected_at_ms <= gap.begin).map(|fault| fault.injected_at_ms).max();
        let gap_contains_fault = faults.iter().any(is_within_gap);
        for (fault, longest_of_fault) in faults.iter().zip(&mut longest) {
            let belongs = if gap_contains_fault {
                is_within_gap(fault)
            } else {
                Some(fault.injected_at_ms) == preceding_fault_ms
            };
            if belongs && gap.length() > longest_of_fault.length() {
                *longest_of_fault = gap;
            }
        }
    }
    longest
}

/// Returns the intervals between consecutive acknowledgements, up to the time at which the producer stopped.
fn intervals_between_acks(ack_times_ms: &[u64], started_ms: u64, stopped_ms: u64) -> Vec<Gap> {
    let mut boundaries = ack_times_ms.to_vec();
    boundaries.retain(|time_ms| (started_ms..=stopped_ms).contains(time_ms));
    boundaries.sort_unstable();
    // Without any acknowledgement, the whole run is one interval.
    if boundaries.is_empty() {
        boundaries.push(started_ms);
    }
    boundaries.push(stopped_ms);
    boundaries.iter().zip(boundaries.iter().skip(1)).map(|(begin, end)| Gap { begin: *begin, end: *end }).collect()
}
