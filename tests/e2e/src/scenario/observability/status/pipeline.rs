//! Runs `rmq status --collector | kubectl exec -i POD -- sh | rmq status -`.

use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde::Deserialize;

use crate::kubelet::pods::PodHandle;
use crate::node::NodeMode;
use crate::process::{capture_stdout, exit_code, output_with_stdin};
use crate::progress::log_progress;
use crate::report::assertion::Assertion;
use crate::testbed::Testbed;

/// How long to wait for `rmq status` to report a state. It covers the 60 s after which consumer lag is a warning.
const REPORT_TIMEOUT: Duration = Duration::from_mins(2);

/// The pause between two runs, which leaves the CPUs to the cluster.
const POLL_INTERVAL: Duration = Duration::from_secs(3);

/// Runs the collector script of `rmq status` in a Pod, and assesses the snapshot that the script prints.
pub struct StatusPipeline<'a> {
    pub testbed: &'a Testbed,
    pub pod: &'a PodHandle,
    /// Additional arguments of `rmq status --collector`.
    pub collector_args: &'a [&'a str],
    /// The codes for `--ignore`.
    pub ignored_checks: &'a [&'a str],
}

/// The result of one run of the pipeline.
pub struct StatusRun {
    pub exit_code: i32,
    /// The duration of the whole pipeline.
    pub elapsed: Duration,
    /// The collector's output.
    pub snapshot: String,
    pub report: StatusReport,
    /// The text report for the same snapshot.
    pub text: String,
}

/// The fields of `rmq status -o json` that the scenarios verify.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct StatusReport {
    pub summary: String,
    pub answers: Answers,
    pub broker_groups: Vec<BrokerGroupRow>,
    pub findings: Vec<Finding>,
}

/// The states of the questions that the report answers.
#[derive(Debug, Deserialize)]
pub struct Answers {
    pub replication: String,
}

/// A row of the broker group table. `None` is an unknown value.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokerGroupRow {
    pub masters: Option<Vec<String>>,
    pub in_sync: Option<usize>,
}

/// A finding in the output of `rmq status -o json`.
#[derive(Debug, Deserialize)]
pub struct Finding {
    pub code: String,
    pub severity: String,
    pub message: String,
    pub notes: Vec<String>,
}

impl<'a> StatusPipeline<'a> {
    /// Returns the pipeline without any options.
    pub fn new(testbed: &'a Testbed, pod: &'a PodHandle) -> Self {
        Self { testbed, pod, collector_args: &[], ignored_checks: &[] }
    }

    /// Collects and assesses one snapshot.
    pub fn run(&self) -> Result<StatusRun> {
        let begin = Instant::now();
        let snapshot = Assertion::Commands.label_error(self.collect())?;
        let file = self.testbed.scratch.path("status-snapshot.json");
        std::fs::write(&file, &snapshot)?;
        let json = self.assess(&file, "json")?;
        let elapsed = begin.elapsed();
        let report: StatusReport = serde_json::from_slice(&json.stdout).with_context(|| {
            format!("rmq status printed no report: {}\n{snapshot}", String::from_utf8_lossy(&json.stderr))
        })?;
        let text = String::from_utf8_lossy(&self.assess(&file, "text")?.stdout).into_owned();
        let run = StatusRun { exit_code: exit_code(json.status), elapsed, snapshot, report, text };
        log_progress(&format!("rmq status: {}", run.summary()));
        Ok(run)
    }

    /// Repeats the pipeline until `is_reached` accepts a run. On timeout, the error contains the last report.
    pub fn run_until(&self, expected: &str, is_reached: impl Fn(&StatusRun) -> bool) -> Result<StatusRun> {
        let begin = Instant::now();
        loop {
            let is_last_attempt = begin.elapsed() > REPORT_TIMEOUT;
            let run = self.run()?;
            let is_accepted = is_reached(&run);
            if is_accepted || is_last_attempt {
                run.check(expected, is_accepted)?;
                return Ok(run);
            }
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    /// Pipes the collector script into `sh` in the Pod, and returns the snapshot.
    fn collect(&self) -> Result<String> {
        let mut rmq = Command::new(&self.testbed.tools.rmq);
        let script = String::from_utf8(capture_stdout(rmq.args(["status", "--collector"]).args(self.collector_args))?)?;
        self.run_in_pod(&script)
    }

    /// Runs a shell script in the Pod, and returns its output.
    pub fn run_in_pod(&self, script: &str) -> Result<String> {
        let mut shell = if self.testbed.tools.node_mode() == NodeMode::Real {
            let mut kubectl = self.testbed.kubectl();
            kubectl.args(["exec", "-i", "-n", &self.pod.namespace, &self.pod.name, "--", "sh"]);
            kubectl
        } else {
            // The simulated kubelet does not serve `kubectl exec`, so enter the container directly.
            let shell = self.pod.snapshot().exec_handle.and_then(|handle| handle.exec(&["sh".to_owned()]));
            shell.with_context(|| format!("Pod {} has no running container", self.pod.name))?
        };
        Ok(String::from_utf8(output_with_stdin(&mut shell, script)?)?)
    }

    /// Runs `rmq status` on a snapshot file, with this output format.
    fn assess(&self, snapshot: &Path, format: &str) -> Result<Output> {
        let mut rmq = Command::new(&self.testbed.tools.rmq);
        rmq.args(["status", "-o", format, "-"]).args(self.ignored_checks.iter().flat_map(|code| ["--ignore", code]));
        rmq.stdin(File::open(snapshot)?).output().context("cannot start rmq")
    }
}

impl StatusRun {
    /// Returns the code of each finding.
    pub fn codes(&self) -> Vec<&str> {
        self.report.findings.iter().map(|finding| finding.code.as_str()).collect()
    }

    /// Returns true if a finding has this code and severity, and its message or a note contains `text`.
    pub fn has_finding(&self, code: &str, severity: &str, text: &str) -> bool {
        self.report.findings.iter().any(|finding| {
            let has_text = finding.message.contains(text) || finding.notes.iter().any(|note| note.contains(text));
            finding.code == code && finding.severity == severity && has_text
        })
    }

    /// Fails with the text report unless `condition` is true. `expected` describes the condition.
    pub fn check(&self, expected: &str, condition: bool) -> Result<()> {
        Assertion::Commands
            .check(condition, || format!("expected {expected}, but got {}\n{}", self.summary(), self.text))
    }

    /// Fails unless the table has one broker group, with this master and this number of in-sync brokers.
    pub fn check_table(&self, master: &PodHandle, in_sync: usize) -> Result<()> {
        let is_expected = match self.report.broker_groups.as_slice() {
            [row] => row.masters == Some(vec![master.name.clone()]) && row.in_sync == Some(in_sync),
            _ => false,
        };
        self.check(&format!("the master {} and {in_sync} in-sync brokers", master.name), is_expected)
    }

    /// Returns the exit code, the duration, the finding codes and the verdict on one line.
    pub fn summary(&self) -> String {
        let codes = self.codes().join(", ");
        format!("exit code {} after {:.1?} [{codes}]: {}", self.exit_code, self.elapsed, self.report.summary)
    }
}
