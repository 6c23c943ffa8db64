//! Reads the report of a master's cleaner, and waits for a state in it.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use super::pending::ask_master;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::faults;
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::observability::alerts::disks::disk_usage_ratio;

/// Replicas stop replicating at this disk usage.
const TOP: f64 = 0.99;

/// The running config key `rmqRetention`. Older agents omit some fields.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Report {
    /// Empty while sends are accepted.
    pub rejection: String,
    pub holds: Vec<Hold>,
    pub releases: Vec<GroupRelease>,
    /// The groups whose retries are being slowed.
    pub slowed: Vec<String>,
    pub waiting_since: u64,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Hold {
    pub group: String,
    pub topic: String,
    pub percent: u64,
    pub stored_at: u64,
    pub state: String,
}

#[derive(Debug, Deserialize)]
pub struct GroupRelease {
    pub group: String,
    pub messages: u64,
    pub cause: String,
}

impl Report {
    pub fn fetch(release: &Release) -> Result<Self> {
        let text = fetch_text(release)?;
        serde_json::from_str(&text).context(text)
    }

    pub fn has_hold(&self, group: &str, state: &str) -> bool {
        self.holds.iter().any(|hold| hold.group == group && hold.state == state)
    }

    /// Returns the number of messages that a group has given up, or `None` without such a release.
    pub fn released(&self, group: &str, cause: &str) -> Option<u64> {
        let releases = self.releases.iter().filter(|release| release.group == group && release.cause == cause);
        releases.map(|release| release.messages).max()
    }
}

fn fetch_text(release: &Release) -> Result<String> {
    let config = ask_master(release, &Request::new(RequestCode::BrokerConfig))?;
    let report = config.text()?.lines().find_map(|line| line.strip_prefix("rmqRetention="));
    report.map(str::to_owned).context("the master has no report")
}

/// Polls the report until `accept` returns a value. Fails if one of `stores` reaches the top of its reserve.
pub fn await_report<T>(
    release: &Release,
    stores: &[PathBuf],
    description: &str,
    timeout: Duration,
    mut accept: impl FnMut(&Report) -> Result<Option<T>>,
) -> Result<T> {
    log_progress(&format!("waiting for {description}"));
    wait_for(description, timeout, || {
        std::thread::sleep(Duration::from_millis(500));
        ensure_usage_below(stores, TOP)?;
        // On a busy machine, a request can time out.
        Report::fetch(release).map_or(Ok(None), |report| accept(&report))
    })
}

pub fn ensure_usage_below(stores: &[PathBuf], limit: f64) -> Result<()> {
    for store in stores {
        let usage = disk_usage_ratio(store)?;
        ensure!(usage < limit, "{} is {:.1} % full", store.display(), usage * 100.0);
    }
    Ok(())
}

/// Prints what explains a failure: the disk usage, the report, the consumer offsets and the agents' last lines.
pub fn log_state(release: &Release, stores: &[PathBuf]) {
    let usage: Vec<_> = stores.iter().map(|store| disk_usage_ratio(store).ok()).collect();
    log_progress(&format!("disk usage: {usage:.3?}"));
    log_progress(&format!("report: {}", fetch_text(release).unwrap_or_else(|error| format!("{error:#}"))));
    let offsets = faults::await_master(release, BROKER_GROUP)
        .and_then(|(master, _)| release.with_admin_client(|cluster| cluster.consumer_offsets(&master)));
    for (name, queues) in offsets.unwrap_or_default() {
        log_progress(&format!("offsets of {name}: {queues:?}"));
    }
    for pod in release.pods("broker") {
        let log = release.pod_logs(&pod.name);
        let lines: Vec<&str> = log.lines().filter(|line| line.contains("rmq-agent:")).collect();
        for line in &lines[lines.len().saturating_sub(12)..] {
            log_progress(&format!("{}: {line}", pod.name));
        }
    }
}
