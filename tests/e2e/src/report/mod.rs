//! The results of a run, as a text table and as JSON.
//!
//! **Invariant:** a value that was not measured is omitted. It is never reported as zero or as another placeholder.

pub mod assertion;
pub mod measured;
mod table;

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde::Serialize;

use assertion::{Assertion, AssertionFailure};
use measured::{Measurements, Seconds};

/// The outcome of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "outcome")]
pub enum Outcome {
    /// All assertions held.
    Passed,
    /// An assertion failed, or the scenario could not run.
    Failed {
        /// The failed assertion, or `None` if the harness itself failed.
        assertion: Option<Assertion>,
        /// The error with its full context.
        detail: String,
    },
}

impl Outcome {
    /// Converts a scenario's `Result` into its outcome.
    pub fn from_result(result: &Result<()>) -> Self {
        match result {
            Ok(()) => Self::Passed,
            Err(error) => {
                Self::Failed { assertion: AssertionFailure::assertion_of(error), detail: format!("{error:#}") }
            }
        }
    }
}

/// The result of one scenario.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ScenarioResult {
    pub name: String,
    #[serde(flatten)]
    pub outcome: Outcome,
    /// The scenario's duration.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub took: Option<Seconds>,
    /// The measurements up to the scenario's end or failure.
    pub measured: Measurements,
}

/// The results of all scenarios of a run.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Report {
    /// The scenario results, in the order in which the scenarios ran.
    pub scenarios: Vec<ScenarioResult>,
}

impl Report {
    /// Runs a scenario and records its outcome and measurements. Returns whether it passed.
    pub fn run_and_record(&mut self, name: &str, scenario: impl FnOnce(&mut Measurements) -> Result<()>) -> bool {
        let begin = Instant::now();
        let mut measured = Measurements::default();
        let outcome = Outcome::from_result(&scenario(&mut measured));
        let is_passed = outcome == Outcome::Passed;
        self.scenarios.push(ScenarioResult {
            name: name.to_owned(),
            outcome,
            took: Some(Seconds::from(begin.elapsed())),
            measured,
        });
        is_passed
    }

    /// Returns true if no scenario failed.
    pub fn all_passed(&self) -> bool {
        !self.scenarios.iter().any(|scenario| matches!(scenario.outcome, Outcome::Failed { .. }))
    }

    /// Writes the report as JSON.
    pub fn write(&self, file: &Path) -> Result<()> {
        let text = serde_json::to_string_pretty(self)? + "\n";
        std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
    }
}

impl std::fmt::Display for Report {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&table::format_report(self))
    }
}

impl From<Duration> for Seconds {
    fn from(duration: Duration) -> Self {
        Self(duration.as_secs_f64())
    }
}

#[cfg(test)]
mod tests;
