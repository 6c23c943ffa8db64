//! Checks startup: Pods are scheduled, can write to their store, open their ports and become ready.

use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use anyhow::{Context, Result};

use super::Trial;
use crate::kubelet::pods::Entry;
use crate::process::{output, wait_for};
use crate::release::NAME_SERVER_PORT;
use crate::report::assertion::Assertion;

/// Scheduling and provisioning normally take a second.
const STARTED: Duration = Duration::from_secs(20);

/// A container that exits at startup is restarted with an increasing back-off.
const USER: Duration = Duration::from_secs(25);

/// A JVM opens its port after 3 s on an idle machine, and much later on a busy one. No mutant waits for this timeout.
const PORTS: Duration = Duration::from_mins(2);

/// The time from the registration of all brokers until they are in sync.
const READY: Duration = Duration::from_secs(30);

/// The path of the broker's store.
const STORE: &str = "/home/rocketmq/store";

/// All broker Pods exist at the same time, each with a node and an address.
pub(super) fn all_started(trial: &mut Trial) -> Result<()> {
    wait_for(&format!("address for each of {} brokers", trial.members), STARTED, || {
        let brokers = trial.brokers();
        let placed = brokers.iter().filter(|pod| pod.view().address.is_some()).count();
        Ok((placed >= trial.members).then_some(()))
    })
}

/// Each broker's user can write to the store.
pub(super) fn user_writes(trial: &mut Trial) -> Result<()> {
    for pod in trial.brokers() {
        let what = format!("answer from the container of {}", pod.name);
        let can_write = wait_for(&what, USER, || Ok(can_write(&pod)))?;
        Assertion::User.check(can_write, || format!("the user of {} cannot write to {STORE}", pod.name))?;
    }
    Ok(())
}

/// Returns `None` while the container is not running.
fn can_write(pod: &Entry) -> Option<bool> {
    // The directory does not exist until the container's root file system is built.
    let script = format!("test -d {STORE} && if test -w {STORE}; then echo yes; else echo no; fi");
    let mut command = pod.view().inside?.exec(&["sh".to_owned(), "-c".to_owned(), script])?;
    match output(&mut command).ok()?.as_slice() {
        b"yes\n" => Some(true),
        b"no\n" => Some(false),
        _ => None,
    }
}

/// Each name server and broker accepts TCP connections.
pub(super) fn ports_open(trial: &mut Trial) -> Result<()> {
    let mut all = Vec::new();
    for pod in trial.release.pods("namesrv") {
        all.push((NAME_SERVER_PORT, pod));
    }
    for pod in trial.brokers() {
        all.push((trial.setting(&pod.name, "listenPort")?.parse()?, pod));
    }
    for (port, pod) in all {
        let address = pod.view().address.with_context(|| format!("{} has no address", pod.name))?;
        let address = SocketAddr::new(address.into(), port);
        let what = format!("open port {port} of {}", pod.name);
        wait_for(&what, PORTS.saturating_sub(trial.release.applied.elapsed()), || {
            Ok(TcpStream::connect_timeout(&address, Duration::from_secs(1)).ok())
        })?;
    }
    Ok(())
}

/// All server Pods become ready.
pub(super) fn all_ready(trial: &mut Trial) -> Result<()> {
    wait_for("ready Pods", READY, || {
        let mut pods = trial.brokers();
        pods.extend(["namesrv", "controller"].iter().flat_map(|part| trial.release.pods(part)));
        Ok(pods.iter().all(|pod| pod.view().is_ready).then_some(()))
    })
}
