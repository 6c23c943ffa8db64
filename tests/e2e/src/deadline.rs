//! Timeouts that last longer when the machine is under CPU load.

use std::time::{Duration, Instant};

/// A timeout that lasts longer when the machine is overloaded.
///
/// When there are more runnable processes than CPUs, elapsed time is scaled by `CPUs / runnable processes`.
#[derive(Debug)]
pub struct Deadline {
    remaining: Duration,
    /// When `remaining` was last updated.
    last_sample: Instant,
}

impl Deadline {
    /// Creates a deadline that expires after `timeout` on an idle machine.
    pub fn new(timeout: Duration) -> Self {
        Self { remaining: timeout, last_sample: Instant::now() }
    }

    /// Deducts the time since the last call from the timeout, and returns true if no time remains.
    ///
    /// Time counts less while the machine is overloaded. Each call samples the load, so call this often.
    pub fn has_expired(&mut self) -> bool {
        let now = Instant::now();
        let scaled_elapsed = now.duration_since(self.last_sample).mul_f64(cpu_share(&read_loadavg(), cpu_count()));
        self.remaining = self.remaining.saturating_sub(scaled_elapsed);
        self.last_sample = now;
        self.remaining.is_zero()
    }
}

fn cpu_count() -> f64 {
    std::thread::available_parallelism().ok().and_then(|count| u32::try_from(count.get()).ok()).map_or(1.0, f64::from)
}

fn read_loadavg() -> String {
    std::fs::read_to_string("/proc/loadavg").unwrap_or_default()
}

/// Returns the fraction of a CPU that one runnable process gets.
/// `loadavg` is the content of /proc/loadavg: `0.00 0.01 0.05 RUNNING/ALL PID`.
fn cpu_share(loadavg: &str, cpus: f64) -> f64 {
    let process_counts = loadavg.split(' ').nth(3).unwrap_or_default();
    let running: f64 = process_counts.split('/').next().unwrap_or_default().parse().unwrap_or(0.0);
    if running > cpus { cpus / running } else { 1.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elapsed_time_scales_with_cpu_share() {
        // The fourth field starts with the number of runnable processes, which share two CPUs here.
        for (loadavg, expected) in [
            ("0.20 0.18 0.12 1/80 11206\n", 1.0),
            ("9.20 5.18 3.12 2/80 11206\n", 1.0),
            ("9.20 5.18 3.12 8/80 11206\n", 0.25),
            ("", 1.0),
        ] {
            assert!((cpu_share(loadavg, 2.0) - expected).abs() < 1e-9, "{loadavg}");
        }
        assert!(Deadline::new(Duration::ZERO).has_expired());
        assert!(!Deadline::new(Duration::from_mins(1)).has_expired());
    }
}
