//! The summary of a run: one row per step, and the totals.

use std::fmt;

use crate::prerequisites::UnmetPrerequisite;

/// The outcome of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    /// A check failed, or the step could not complete.
    Failed(String),
    /// A prerequisite is missing.
    Skipped(UnmetPrerequisite),
}

/// The result of one step.
#[derive(Clone, Debug)]
pub struct StepResult {
    pub name: &'static str,
    /// Wall-clock time.
    pub seconds: f64,
    /// CPU time of child processes, including concurrent work. Exceeds `seconds` if several cores are busy.
    pub cpu_seconds: f64,
    pub outcome: Outcome,
}

impl StepResult {
    /// Formats this result as a row of the summary.
    pub fn format_row(&self) -> String {
        let Self { name, seconds, cpu_seconds, outcome } = self;
        let outcome = match outcome {
            Outcome::Passed => "passed".to_owned(),
            Outcome::Failed(error) => format!("FAILED: {}", first_line(error)),
            Outcome::Skipped(unmet) => format!("skipped: {unmet}"),
        };
        format!("{name:<16} {seconds:>7.1} s  {cpu_seconds:>7.1} s of CPU  {outcome}")
    }
}

/// The results of all steps of a run.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    /// The steps in the order in which they were awaited.
    pub steps: Vec<StepResult>,
}

impl Summary {
    /// Returns true if no step failed. With `fail_on_skip`, a skipped step counts as a failure.
    pub fn is_success(&self, fail_on_skip: bool) -> bool {
        let skips_as_failures = if fail_on_skip { self.skipped_count() } else { 0 };
        self.failed_count() + skips_as_failures == 0
    }

    fn failed_count(&self) -> usize {
        self.steps.iter().filter(|step_result| matches!(step_result.outcome, Outcome::Failed(_))).count()
    }

    fn skipped_count(&self) -> usize {
        self.steps.iter().filter(|step_result| matches!(step_result.outcome, Outcome::Skipped(_))).count()
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The end of a long log may be all that a CI service shows.
        for StepResult { name, outcome, .. } in &self.steps {
            match outcome {
                Outcome::Failed(error) if first_line(error) != error => writeln!(out, "{name}: {error}\n")?,
                _ => {}
            }
        }
        for step_result in &self.steps {
            writeln!(out, "{}", step_result.format_row())?;
        }
        let (failed, skipped) = (self.failed_count(), self.skipped_count());
        write!(out, "{} passed, {failed} failed, {skipped} skipped", self.steps.len() - failed - skipped)
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(outcomes: &[Outcome]) -> Summary {
        let step_result =
            |outcome: &Outcome| StepResult { name: "step", seconds: 1.25, cpu_seconds: 2.0, outcome: outcome.clone() };
        Summary { steps: outcomes.iter().map(step_result).collect() }
    }

    fn skipped() -> Outcome {
        Outcome::Skipped(UnmetPrerequisite { reason: "no Go 1.26 or later".into(), remedy: "install it".into() })
    }

    #[test]
    fn failures_always_fail_and_skips_fail_in_ci() {
        let failed = Outcome::Failed("broken".into());
        for (outcomes, succeeds_locally, succeeds_in_ci) in [
            (vec![], true, true),
            (vec![Outcome::Passed], true, true),
            (vec![Outcome::Passed, skipped()], true, false),
            (vec![failed.clone(), skipped()], false, false),
            (vec![Outcome::Passed, failed], false, false),
        ] {
            let summary = summary(&outcomes);
            assert_eq!(
                (summary.is_success(false), summary.is_success(true)),
                (succeeds_locally, succeeds_in_ci),
                "{outcomes:?}"
            );
        }
    }

    #[test]
    fn totals_count_every_step_once() {
        let failed = Outcome::Failed("cargo failed\nwith details".into());
        let text = summary(&[Outcome::Passed, failed, skipped(), Outcome::Passed]).to_string();
        let rows = text.strip_prefix("step: cargo failed\nwith details\n\n").unwrap();
        let lines: Vec<&str> = rows.lines().collect();
        assert_eq!(lines.len(), 5);
        assert_eq!(lines[1], "step                 1.2 s      2.0 s of CPU  FAILED: cargo failed");
        assert_eq!(lines[2], "step                 1.2 s      2.0 s of CPU  skipped: no Go 1.26 or later (install it)");
        assert_eq!(lines[4], "2 passed, 1 failed, 1 skipped");
    }
}
