//! Tests clients that connect only through proxies. No broker is exposed externally.

use std::time::Duration;

use anyhow::{Context, Result};

use super::clients::{CLIENT_LOCATIONS, SampleClientRun};
use crate::parallel;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::{ROCKETMQ_5, Scenario, installation::topics, observability::status};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "proxies",
    description: "gRPC and remoting clients work through proxies, in-cluster and externally, also after the master and a \
            proxy are killed",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run,
};

/// The topic that examples/proxies.yaml declares for normal messages.
const TOPIC: &str = "orders";
const READY_TIMEOUT: Duration = Duration::from_mins(2);

/// Runs the sample clients three times: on a healthy cluster, without the first master, and with one proxy down.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("mq", &["-f", "examples/proxies.yaml"], measured)?;
    topics::await_topics_created(&release)?;
    await_ready(&release)?;
    // Check this first: each sample client abandons its consumer group, which counts as stalled a minute later.
    status::expect_healthy(&release, measured)?;
    run_clients(&release, "first", &["java", "java-grpc", "go-grpc", "python", "node", "spring"])?;
    let master = faults::kill_master(&release, BROKER_GROUP)?;
    run_clients(&release, "second", &["java-grpc"])?;
    master.allow_restart();
    let proxies = release.pods("proxy");
    let proxy = proxies.first().context("no proxy to kill")?;
    log_progress(&format!("kill -9 {}", proxy.name));
    proxy.keep_down()?;
    run_clients(&release, "third", &["java-grpc"])?;
    proxy.allow_restart();
    harness.delete_release(&release)
}

/// Waits until both proxies are ready.
pub fn await_ready(release: &Release) -> Result<()> {
    let result = wait_for("two proxies that are ready", READY_TIMEOUT, || {
        let ready_count = release.pods("proxy").iter().filter(|pod| pod.snapshot().is_ready).count();
        Ok((ready_count == 2).then_some(()))
    });
    Assertion::Ready.label_error(result)
}

/// Runs the sample client of each language from each of `CLIENT_LOCATIONS`. Every run must succeed.
fn run_clients(release: &Release, run_name: &'static str, languages: &[&str]) -> Result<()> {
    let samples = SampleClientRun {
        release,
        example: "proxies",
        hosts: String::new(),
        run_name,
        credentials: None,
        authority: None,
    };
    // More parallel clients would starve the brokers of CPU and cause timeouts.
    for batch in languages.chunks(2) {
        let mut runs = Vec::new();
        for location in CLIENT_LOCATIONS {
            runs.extend(batch.iter().map(|language| (*language, location)));
        }
        let results = parallel::try_map(runs, |(language, location)| samples.expect_success(language, location, TOPIC));
        Assertion::ExternalSends.label_error(results)?;
    }
    Ok(())
}
