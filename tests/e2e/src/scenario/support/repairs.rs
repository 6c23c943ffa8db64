//! Finds the servers whose agent has logged a missing repair.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Seek, SeekFrom};
use std::path::PathBuf;

use anyhow::Result;

use crate::report::assertion::Assertion;

/// The agent's messages for a missing repair. The agents in tests/e2e/released log only the second.
const MISSING: [&str; 2] = ["without the repair", "rmq-agent: starting without"];

/// The length of each log at the start of a scenario. A container's log outlives its restarts and its Pod.
pub struct LogPositions {
    directory: PathBuf,
    lengths: BTreeMap<PathBuf, u64>,
}

impl LogPositions {
    pub fn read(directory: PathBuf) -> Result<Self> {
        let mut lengths = BTreeMap::new();
        for entry in fs::read_dir(&directory)? {
            let entry = entry?;
            // Only the names of container logs have an underscore.
            if entry.file_type()?.is_file() && entry.file_name().to_string_lossy().contains('_') {
                lengths.insert(entry.path(), entry.metadata()?.len());
            }
        }
        Ok(Self { directory, lengths })
    }

    /// Fails unless the lines since these positions report exactly the `removed` repairs as missing.
    pub fn check_repairs(&self, removed: &[&str]) -> Result<()> {
        let mut reports = Vec::new();
        for path in Self::read(self.directory.clone())?.lengths.into_keys() {
            let mut file = File::open(&path)?;
            file.seek(SeekFrom::Start(self.lengths.get(&path).copied().unwrap_or(0)))?;
            for line in BufReader::new(file).split(b'\n') {
                let line = line?;
                let line = String::from_utf8_lossy(&line);
                if MISSING.iter().any(|text| line.contains(text)) {
                    reports.push(format!("{}: {line}", path.file_name().unwrap_or_default().display()));
                }
            }
        }
        for name in removed {
            let count = reports.extract_if(.., |line| line.contains(&format!("without the repair {name},"))).count();
            Assertion::Repairs.check(count > 0, || format!("no server has reported the removed repair {name}"))?;
        }
        reports.dedup();
        Assertion::Repairs.check(reports.is_empty(), || reports.join("\n"))
    }
}

/// Returns how many server starts in `log` have installed this repair.
pub fn count_installations(log: &str, repair: &str) -> usize {
    let lists = log.lines().filter_map(|line| Some(line.split_once("installed the repairs ")?.1));
    lists.filter(|list| list.split(|c: char| !c.is_alphanumeric()).any(|name| name == repair)).count()
}

#[test]
fn only_new_and_undeclared_reports_fail() -> Result<()> {
    let directory = tempfile::tempdir()?;
    let log = directory.path().join("mq_broker-0_broker.log");
    let old = "rmq-agent: starting without the cleaner\n";
    fs::write(&log, old)?;
    let positions = LogPositions::read(directory.path().to_owned())?;
    assert!(positions.check_repairs(&[]).is_ok() && positions.check_repairs(&["Guard"]).is_err());
    fs::write(&log, format!("{old}rmq-agent: cannot start without the repair Guard, which guards\n"))?;
    assert!(positions.check_repairs(&[]).is_err() && positions.check_repairs(&["Guard"]).is_ok());
    fs::write(directory.path().join("mq_proxy-a_proxy.log"), old)?;
    assert!(positions.check_repairs(&["Guard"]).is_err());
    Ok(())
}
