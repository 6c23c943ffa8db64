//! The record of proof: when each scenario last passed, and with which agent and manifests.

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use aws_lc_rs::digest;

use crate::process::capture_stdout;

const FILE: &str = "tests/e2e/passed.txt";
const HEADER: &str =
    "# Written by `cargo xtask e2e`; do not edit. Columns: scenario, commit, fingerprint, time, seconds.";

/// The directories and file name suffixes of the agent, and of the rendered examples.
const FINGERPRINTED: [(&str, &str); 3] = [("agent", ".jar"), ("agent/scripts", ""), ("tests/data/golden", ".yaml")];

/// The last pass of one scenario.
pub struct Row {
    commit: String,
    /// Decides whether the row is current. The commit cannot, because a rebase rewrites it.
    fingerprint: String,
    /// An RFC 3339 timestamp in UTC.
    pub time: String,
    pub seconds: u64,
}

/// The state of a scenario's proof, stalest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// The scenario has never run, or its last run failed.
    Unproven,
    /// The agent or the manifests have changed since the scenario passed.
    Stale,
    Current,
}

/// The rows of the record by scenario name, and the fingerprint of the working tree.
#[derive(Default)]
pub struct Record {
    rows: BTreeMap<String, Row>,
    fingerprint: String,
}

impl Record {
    pub fn read(project: &Path) -> Result<Self> {
        Self::parse(&fs::read_to_string(project.join(FILE)).context(FILE)?, fingerprint(project)?)
    }

    pub fn parse(text: &str, fingerprint: String) -> Result<Self> {
        let mut rows = BTreeMap::new();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let invalid = || format!("{FILE} has an invalid row; delete it: {line}");
            let fields: Vec<&str> = line.split_whitespace().collect();
            let [name, commit, fingerprint, time, seconds] = fields[..] else { bail!(invalid()) };
            let seconds = seconds.parse().with_context(invalid)?;
            let row = Row { commit: commit.into(), fingerprint: fingerprint.into(), time: time.into(), seconds };
            rows.insert(name.to_owned(), row);
        }
        Ok(Self { rows, fingerprint })
    }

    pub fn row(&self, scenario: &str) -> Option<&Row> {
        self.rows.get(scenario)
    }

    pub fn status(&self, scenario: &str) -> Status {
        match self.row(scenario) {
            None => Status::Unproven,
            Some(row) if row.fingerprint == self.fingerprint => Status::Current,
            Some(_) => Status::Stale,
        }
    }

    /// Fails unless each of these scenarios has a current row.
    pub fn ensure_current<'a>(&self, scenarios: impl Iterator<Item = &'a str>) -> Result<()> {
        let stale = scenarios.filter(|name| self.status(name) != Status::Current).collect::<Vec<_>>().join(" ");
        ensure!(
            stale.is_empty(),
            "these scenarios have not passed since the last change to the agent or the rendered manifests; run them, \
             and commit {FILE}:\n  cargo xtask e2e {stale}"
        );
        Ok(())
    }
}

impl fmt::Display for Record {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{HEADER}")?;
        self.rows.iter().try_for_each(|(name, Row { commit, fingerprint, time, seconds })| {
            writeln!(out, "{name:24} {commit} {fingerprint} {time} {seconds}")
        })
    }
}

/// Returns a short hash of the names and contents of the [`FINGERPRINTED`] files.
fn fingerprint(project: &Path) -> Result<String> {
    let mut hash = digest::Context::new(&digest::SHA256);
    for (directory, suffix) in FINGERPRINTED {
        let files = fs::read_dir(project.join(directory)).context(directory)?.flatten();
        let mut names: Vec<String> = files.filter_map(|file| file.file_name().into_string().ok()).collect();
        names.retain(|name| name.ends_with(suffix) && !name.starts_with('.'));
        ensure!(!names.is_empty(), "{directory} has no *{suffix} file to fingerprint");
        names.sort();
        for name in names {
            hash.update(name.as_bytes());
            hash.update(&fs::read(project.join(directory).join(name))?);
        }
    }
    let mut text = String::new();
    hash.finish().as_ref()[..6].iter().try_for_each(|byte| write!(text, "{byte:02x}"))?;
    Ok(text)
}

/// Records the outcomes of a run that tests exactly one commit.
pub struct Recorder {
    project: PathBuf,
    commit: String,
}

impl Recorder {
    /// Fails if the working tree differs from `HEAD`.
    pub fn new(project: &Path) -> Result<Self> {
        let commit = git(project, &["rev-parse", "--short=8", "HEAD"])?;
        let recorder = Self { project: project.to_owned(), commit };
        recorder.ensure_unchanged(&["status", "--porcelain"])?;
        Ok(recorder)
    }

    fn ensure_unchanged(&self, listing: &[&str]) -> Result<()> {
        let changes = git(&self.project, &[listing, &["--", ".", &format!(":!{FILE}")]].concat())?;
        ensure!(changes.is_empty(), "the working tree differs from commit {}:\n{changes}", self.commit);
        Ok(())
    }

    /// Writes the row of a scenario that passed in this time, or removes the row of one that failed.
    pub fn record(&self, scenario: &str, passed_in: Option<Duration>) -> Result<()> {
        // Scenarios read values files and guides while they run.
        self.ensure_unchanged(&["diff", "--name-only", &self.commit])?;
        let mut record = Record::read(&self.project)?;
        record.rows.remove(scenario);
        if let Some(duration) = passed_in {
            let (commit, fingerprint) = (self.commit.clone(), record.fingerprint.clone());
            let time = format!("{:.0}", jiff::Timestamp::now());
            record.rows.insert(scenario.to_owned(), Row { commit, fingerprint, time, seconds: duration.as_secs() });
        }
        fs::write(self.project.join(FILE), record.to_string()).context(FILE)
    }
}

fn git(project: &Path, arguments: &[&str]) -> Result<String> {
    let mut git = Command::new("git");
    let output = capture_stdout(git.arg("--no-optional-locks").args(arguments).current_dir(project))?;
    Ok(String::from_utf8_lossy(&output).trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{CLAIMS, entries};

    #[test]
    fn the_committed_record_is_canonical_and_names_only_existing_scenarios() {
        let record = Record::read(&common::process::project_root()).unwrap();
        assert_eq!(record.to_string(), include_str!("../passed.txt"));
        for name in record.rows.keys() {
            assert!(entries(CLAIMS).any(|(_, entry)| entry.name() == name), "delete the row of `{name}`");
        }
    }

    #[test]
    fn a_row_needs_a_clean_tree_and_lasts_until_a_failure_or_a_fingerprinted_change() -> Result<()> {
        const INPUTS: [&str; 3] = ["agent/a.jar", "agent/scripts/a.sh", "tests/data/golden/a.yaml"];
        let directory = tempfile::tempdir()?;
        let project = directory.path();
        let commit = |file: &str, text: &str| {
            fs::create_dir_all(project.join(file).with_file_name(""))?;
            fs::write(project.join(file), text)?;
            git(project, &["add", "."])?;
            git(project, &["-c", "user.name=a", "-c", "user.email=a@b", "commit", "--no-gpg-sign", "-m", "a"])
        };
        let status = |name| Record::read(project).unwrap().status(name);
        let pass = Some(Duration::from_secs(7));
        git(project, &["init"])?;
        INPUTS.into_iter().chain([FILE]).try_for_each(|file| commit(file, "").map(drop))?;

        for file in INPUTS {
            let recorder = Recorder::new(project)?;
            recorder.record("boot", pass)?;
            commit("agent/README.md", file)?;
            assert!(recorder.record("zones", pass).is_err());
            assert_eq!([status("boot"), status("zones")], [Status::Current, Status::Unproven]);
            commit(file, "changed")?;
            assert_eq!(status("boot"), Status::Stale);
        }

        Recorder::new(project)?.record("zones", pass)?;
        let record = Record::read(project)?;
        assert_eq!(record.rows["zones"].seconds, 7);
        let error = record.ensure_current(["boot", "chaos", "zones"].into_iter()).unwrap_err();
        assert!(error.to_string().ends_with("cargo xtask e2e boot chaos"), "{error}");
        record.ensure_current(["zones"].into_iter())?;

        Recorder::new(project)?.record("zones", None)?;
        assert_eq!(status("zones"), Status::Unproven);
        fs::write(project.join("untracked"), "")?;
        assert!(Recorder::new(project).is_err());
        Ok(())
    }
}
