//! Timeouts that stretch with the machine's load.

use std::time::{Duration, Instant};

/// A timeout that is measured in available CPU time.
///
/// When there are more runnable processes than CPUs, only one process's share of the elapsed time counts.
#[derive(Debug)]
pub struct Patience {
    left: Duration,
    seen: Instant,
}

impl Patience {
    /// Starts a timeout that expires after `limit` on an idle machine.
    pub fn new(limit: Duration) -> Self {
        Self { left: limit, seen: Instant::now() }
    }

    /// Returns true if the timeout has expired. Each call samples the load, so call it often.
    pub fn is_over(&mut self) -> bool {
        let now = Instant::now();
        let passed = now.duration_since(self.seen).mul_f64(share(&load(), processors()));
        (self.left, self.seen) = (self.left.saturating_sub(passed), now);
        self.left.is_zero()
    }
}

fn processors() -> f64 {
    std::thread::available_parallelism().ok().and_then(|count| u32::try_from(count.get()).ok()).map_or(1.0, f64::from)
}

fn load() -> String {
    std::fs::read_to_string("/proc/loadavg").unwrap_or_default()
}

/// Returns the CPU share of one runnable process. `load` is the content of /proc/loadavg: `0.00 0.01 0.05 RUNNING/ALL
/// PID`.
fn share(load: &str, processors: f64) -> f64 {
    let running = load.split(' ').nth(3).and_then(|counts| counts.split('/').next()?.parse().ok());
    processors / processors.max(running.unwrap_or(0.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_counts_as_far_as_there_are_processors() {
        for (load, want) in [
            ("0.20 0.18 0.12 1/80 11206\n", 1.0),
            ("9.20 5.18 3.12 2/80 11206\n", 1.0),
            ("9.20 5.18 3.12 8/80 11206\n", 0.25),
            ("", 1.0),
        ] {
            assert!((share(load, 2.0) - want).abs() < 1e-9, "{load}");
        }
        assert!(Patience::new(Duration::ZERO).is_over());
        assert!(!Patience::new(Duration::from_mins(1)).is_over());
    }
}
