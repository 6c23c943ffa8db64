//! Waits for alerts to fire and to resolve, and fails on any other alert.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use crate::process::wait_for;
use crate::progress::log_progress;
use crate::prometheus::{Alert, Prometheus};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;

const TIMEOUT: Duration = Duration::from_mins(4);

/// The name and severity of an expected alert.
pub type ExpectedAlert = (&'static str, &'static str);

/// Watches the alerts of a running Prometheus.
pub struct AlertWatcher {
    pub prometheus: Prometheus,
    /// The alerts that may fire because of the faults injected so far.
    allowed: Vec<ExpectedAlert>,
}

impl AlertWatcher {
    pub fn new(prometheus: Prometheus) -> Self {
        Self { prometheus, allowed: Vec::new() }
    }

    /// Lets alerts fire that a fault or its repair can cause for a while.
    pub fn tolerate(&mut self, alerts: &[ExpectedAlert]) {
        self.allowed.extend(alerts);
    }

    /// Waits until no alert fires. Afterwards, every alert is unexpected again.
    pub fn await_resolved(&mut self) -> Result<()> {
        let mut firing = BTreeSet::new();
        let resolved = wait_for("end of the alerts", TIMEOUT, || {
            firing = self.check_firing_alerts()?;
            Ok(firing.is_empty().then_some(()))
        });
        self.allowed.clear();
        Assertion::Alerts.label_error(resolved.with_context(|| format!("still firing: {firing:?}")))
    }

    /// Returns the firing alerts. Fails if one of them is not in `allowed`.
    fn check_firing_alerts(&self) -> Result<BTreeSet<Alert>> {
        let firing = self.prometheus.firing_alerts()?;
        let is_allowed = |alert: &Alert| self.allowed.contains(&(&alert.name, &alert.severity));
        let unexpected: Vec<&Alert> = firing.iter().filter(|alert| !is_allowed(alert)).collect();
        Assertion::Alerts.check(unexpected.is_empty(), || format!("fires without a fault: {unexpected:?}"))?;
        Ok(firing)
    }

    pub fn check_no_unexpected_alerts(&self, duration: Duration) -> Result<()> {
        let begin = Instant::now();
        while begin.elapsed() < duration {
            self.check_firing_alerts()?;
            std::thread::sleep(Duration::from_secs(1));
        }
        Ok(())
    }

    /// Adds the `expected` alerts to the allowed alerts, and waits until each of them has fired.
    pub fn await_firing(&mut self, expected: &[ExpectedAlert], measured: &mut Measurements) -> Result<()> {
        let begin = Instant::now();
        self.allowed.extend(expected);
        let mut missing = expected.to_vec();
        let fired = wait_for("alert", TIMEOUT, || {
            let firing = self.check_firing_alerts()?;
            let mut still_missing = Vec::new();
            for &(name, severity) in &missing {
                let Some(alert) = firing.iter().find(|alert| alert.name == name && alert.severity == severity) else {
                    still_missing.push((name, severity));
                    continue;
                };
                let text = format!("{name} after {:.0} s: {}", begin.elapsed().as_secs_f64(), alert.summary);
                log_progress(&text);
                measured.notes.push(text);
            }
            missing = still_missing;
            Ok(missing.is_empty().then_some(()))
        });
        Assertion::Alerts.label_error(fired.with_context(|| format!("missing: {missing:?}")))
    }
}
