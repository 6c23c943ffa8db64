//! Checks, with TLS enabled, that a frozen broker is restarted. Also checks that the brokers' coordinator sidecar
//! ignores stale switchover requests and preserves the configured `brokerPermission`.

use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use nix::sys::signal::{Signal, kill};

use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measurements;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::durability::controllers::{ensure_no_election, group_state};
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, security::accounts};

pub const SCENARIO: Scenario = Scenario {
    name: "broker-frozen",
    description: "controller mode on 5.5.0 with TLS: a frozen broker is restarted, a stale switchover request is ignored, \
            and brokerPermission is kept",
    tools: &[ROCKETMQ_5],
    run,
};

/// The `rmq render` arguments that enable TLS and make the brokers read-only (`brokerPermission=4`).
const RENDER_ARGS: [&str; 2] = ["--set", "tls.enabled=true,tls.issuer=company,broker.config.brokerPermission=4"];

/// The time until a frozen broker restarts. The coordinator sidecar waits 300 s, then the liveness probe must fail
/// twice, and then the termination grace period must pass.
const RESTART_TIMEOUT: Duration = Duration::from_mins(8);

/// The time to wait for the coordinator sidecar to react. It covers several iterations of the sidecar's polling loop.
const COORDINATOR_REACTION_TIME: Duration = Duration::from_secs(15);

/// Checks that `brokerPermission` survives a switchover, that stale switchover requests are ignored, and that a
/// frozen broker is restarted.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (release, _) = accounts::install(harness, &RENDER_ARGS, measured)?;
    faults::await_full_group(&release)?;
    let (first_master_address, first_master) = faults::await_master(&release, BROKER_GROUP)?;
    let read_only_at_start = check_brokers_read_only(&release).context("after the start");
    let replica = faults::stop_and_await_replacement(&release, &first_master, measured)?;
    faults::await_full_group(&release)?;
    assertion::combine_checks([
        read_only_at_start,
        check_brokers_read_only(&release).context("after a switchover"),
        check_stale_switchover_ignored(&release, &first_master_address),
        Assertion::Restart.label_error(check_frozen_broker_restarts(&release, &replica, measured)),
    ])?;
    faults::await_full_group(&release)?;
    harness.delete_release(&release)
}

/// Fails unless every broker still has the configured `brokerPermission` of 4, which means read-only.
fn check_brokers_read_only(release: &Release) -> Result<()> {
    sleep(COORDINATOR_REACTION_TIME);
    release.pods("broker").iter().try_for_each(|pod| {
        let config = release.with_admin_client(|cluster| {
            cluster.request(&release.advertised_address(pod)?, &Request::new(RequestCode::BrokerConfig))
        })?;
        let actual = config.text()?.lines().find_map(|line| line.strip_prefix("brokerPermission="));
        Assertion::ConfigKeys.check(actual == Some("4"), || format!("{} has brokerPermission {actual:?}", pod.name))
    })
}

/// Checks that hour-old switchover requests cause no election. Writes one request for the former master and one for
/// the current master to each name server's key-value store. Each name server gets a different timestamp.
fn check_stale_switchover_ignored(release: &Release, former_master: &str) -> Result<()> {
    let epoch = group_state(release, BROKER_GROUP)?.master_epoch;
    let (current, _) = faults::await_master(release, BROKER_GROUP)?;
    let an_hour_ago = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?.saturating_sub(Duration::from_hours(1));
    // The coordinator scripts of earlier `rmq` releases store their requests in the key-value namespace `unseen`.
    for namespace in ["unseen", "switchover"] {
        for master in [former_master, current.as_str()] {
            release.with_admin_client(|cluster| {
                for (server, timestamp) in cluster.name_servers().iter().zip(an_hour_ago.as_secs()..) {
                    Request::new(RequestCode::PutKeyValue)
                        .with_field("namespace", format!("{namespace} {BROKER_GROUP}"))
                        .with_field("key", master)
                        .with_field("value", timestamp.to_string())
                        .signed_by(release.administrator()?.as_ref())
                        .send(*server, COORDINATOR_REACTION_TIME)?;
                }
                Ok(())
            })?;
        }
    }
    sleep(COORDINATOR_REACTION_TIME);
    ensure_no_election(release, epoch, "because of a stale switchover request")
}

/// Stops the broker's JVM, but not its coordinator, and waits for the kubelet to restart the container.
fn check_frozen_broker_restarts(release: &Release, pod: &PodHandle, measured: &mut Measurements) -> Result<()> {
    log_progress(&format!("SIGSTOP {}", pod.name));
    let (begin, restarts) = (Instant::now(), pod.snapshot().restarts);
    let jvm = pod.snapshot().exec_handle.and_then(|handle| handle.main_pid()).context("the broker is not running")?;
    kill(jvm, Signal::SIGSTOP)?;
    wait_for("restart of the frozen broker", RESTART_TIMEOUT, || {
        Ok((pod.snapshot().restarts > restarts).then_some(()))
    })?;
    let took = begin.elapsed().as_secs();
    let message = wait_for("termination message", COORDINATOR_REACTION_TIME, || {
        let object = release.testbed.client().get_live(&pod.object_reference())?;
        let mut containers = object["status"]["containerStatuses"].as_array().into_iter().flatten();
        let broker = containers.find(|container| container["name"] == "broker").context("no broker container")?;
        let message = broker["lastState"]["terminated"]["message"].as_str().unwrap_or_default().trim();
        Ok((!message.is_empty()).then(|| message.to_owned()))
    })?;
    measured.notes.push(format!("the frozen broker was restarted after {took} s: {message}"));
    Ok(())
}
