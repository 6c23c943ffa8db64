//! Measures gaps: the intervals in which no message was acknowledged.

use std::time::Duration;

/// An injected fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The description of the fault.
    pub name: String,
    /// The time of injection, in Unix milliseconds.
    pub at: u64,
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

/// Returns a producer's longest gap.
///
/// The time before the first acknowledgement is client startup, and does not count. The time after the last one counts:
/// a producer that stops before it recovers has seen an ongoing outage.
pub fn find_longest_gap(acknowledged: &[u64], started: u64, stopped: u64) -> Gap {
    intervals_between_acks(acknowledged, started, stopped).into_iter().max_by_key(Gap::length).unwrap_or_default()
}

/// Returns, for each fault, the longest interval without acknowledgements (gap) that is attributed to it.
///
/// A gap is attributed to every fault that occurs during it or, if there is none, to the last fault before it.
pub fn longest_gap_per_fault(acknowledged: &[u64], started: u64, stopped: u64, faults: &[Fault]) -> Vec<Gap> {
    let mut longest = vec![Gap::default(); faults.len()];
    for gap in intervals_between_acks(acknowledged, started, stopped) {
        let falls_into = |fault: &Fault| (gap.begin..gap.end).contains(&fault.at);
        let latest = faults.iter().filter(|fault| fault.at <= gap.begin).map(|fault| fault.at).max();
        let is_free = !faults.iter().any(falls_into);
        for (fault, longest) in faults.iter().zip(&mut longest) {
            let belongs = falls_into(fault) || (is_free && Some(fault.at) == latest);
            if belongs && gap.length() > longest.length() {
                *longest = gap;
            }
        }
    }
    longest
}

/// Returns the intervals between consecutive acknowledgements, up to the time at which the producer stopped.
fn intervals_between_acks(acknowledged: &[u64], started: u64, stopped: u64) -> Vec<Gap> {
    let mut edges = acknowledged.to_vec();
    edges.retain(|at| (started..=stopped).contains(at));
    edges.sort_unstable();
    if edges.is_empty() {
        edges.push(started);
    }
    edges.push(stopped);
    edges.iter().zip(edges.iter().skip(1)).map(|(begin, end)| Gap { begin: *begin, end: *end }).collect()
}
