//! The controllers' liveness probe detects a hung process, and does not depend on the quorum.

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use nix::sys::signal::{Signal, kill};

use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::{ROCKETMQ_5, Scenario, installation::topics, security::accounts};

pub const SCENARIO: Scenario = Scenario {
    name: "controller-frozen",
    description: "with and without required TLS, two frozen controllers are restarted, and the third one is not",
    tools: &[ROCKETMQ_5],
    run,
};

/// Also covers the topics Job and the proxies of a cluster with TLS and without the agent.
const TLS_ARGUMENTS: [&str; 4] = ["-f", "examples/accounts.yaml", "--set", "agent.enabled=false,acl.sync=create"];

/// Also covers binary headers: these brokers become ready only if the agent can read them.
const PLAIN_ARGUMENTS: [&str; 2] = ["--set", "broker.jvm.options[0]=-Drocketmq.serialize.type=ROCKETMQ"];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (with_tls, _) = accounts::install(harness, &TLS_ARGUMENTS, measured)?;
    topics::await_topics_created(&with_tls)?;
    freeze_two_controllers(&with_tls, measured)?;
    harness.delete_release(&with_tls)?;
    let plain = harness.install_dedicated_cluster("frozen", &PLAIN_ARGUMENTS, measured)?;
    freeze_two_controllers(&plain, measured)?;
    harness.delete_release(&plain)
}

fn freeze_two_controllers(release: &Release, measured: &mut Measurements) -> Result<()> {
    let controllers = release.pods("controller");
    let (survivor, frozen) = controllers.split_first().context("no controllers")?;
    let begin = Instant::now();
    for pod in frozen {
        let jvm = pod.snapshot().exec_handle.and_then(|handle| handle.main_pid()).context("no controller process")?;
        kill(jvm, Signal::SIGSTOP)?;
    }
    Assertion::Restart.label_error(wait_for("restart of the frozen controllers", Duration::from_mins(4), || {
        Ok(frozen.iter().all(|pod| pod.snapshot().restarts > 0).then_some(()))
    }))?;
    measured.notes.push(format!("the frozen controllers were restarted after {} s", begin.elapsed().as_secs()));
    sleep(Duration::from_secs(10));
    Assertion::Restart.check(survivor.snapshot().restarts == 0, || "a controller restarted without a quorum".to_owned())
}
