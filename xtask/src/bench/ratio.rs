//! The ratio of two noisy measurements. It misses a budget only if its whole interval does.

use std::fmt;

use super::measure::CpuTimeSamples;

#[derive(Clone, Copy, Debug)]
pub(super) struct Ratio {
    estimate: f64,
    low: f64,
    high: f64,
}

impl Ratio {
    /// Returns a ratio without noise, such as one of sizes.
    pub(super) fn exact(value: f64) -> Self {
        Self { estimate: value, low: value, high: value }
    }

    /// Returns `estimate`, with the interval that the confidence intervals of the two medians allow.
    fn new(estimate: f64, numerator: &CpuTimeSamples, denominator: &CpuTimeSamples) -> Self {
        let ([low, high], [divisor_low, divisor_high]) = (numerator.median_interval(), denominator.median_interval());
        Self {
            estimate,
            low: low.div_duration_f64(divisor_high).min(estimate),
            high: high.div_duration_f64(divisor_low).max(estimate),
        }
    }

    pub(super) fn of_medians(numerator: &CpuTimeSamples, denominator: &CpuTimeSamples) -> Self {
        Self::new(numerator.median().div_duration_f64(denominator.median()), numerator, denominator)
    }

    /// Use means to compare a short program with a long one. A shared machine alternates between fast and slow periods:
    /// a long run averages over both, while the median of a few short runs reflects only one.
    pub(super) fn of_means(numerator: &CpuTimeSamples, denominator: &CpuTimeSamples) -> Self {
        Self::new(numerator.mean().div_duration_f64(denominator.mean()), numerator, denominator)
    }

    pub(super) fn may_be_at_most(self, budget: f64) -> bool {
        self.low <= budget
    }

    pub(super) fn may_be_at_least(self, budget: f64) -> bool {
        self.high >= budget
    }
}

impl fmt::Display for Ratio {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { estimate, low, high } = self;
        let interval = if low < high { format!(" ({low:.2} to {high:.2})") } else { String::new() };
        formatter.pad(&format!("{estimate:.2}{interval}"))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_ratio_misses_a_budget_only_if_its_whole_interval_does() {
        let samples =
            |millis: std::ops::RangeInclusive<u64>| CpuTimeSamples::new(millis.map(Duration::from_millis).collect());
        let ratio = Ratio::of_medians(&samples(150..=250), &samples(100..=100));
        assert_eq!(ratio.to_string(), "2.00 (1.90 to 2.10)");
        assert!(ratio.may_be_at_most(1.95) && ratio.may_be_at_least(2.05));
        assert!(!ratio.may_be_at_most(1.85) && !ratio.may_be_at_least(2.15));
    }
}
