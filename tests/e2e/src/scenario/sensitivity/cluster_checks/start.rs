//! Checks startup: Pods are scheduled, can write to their store, open their ports and become ready.

use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use anyhow::{Context, Result};

use super::CheckContext;
use crate::kubelet::pods::PodHandle;
use crate::process::{capture_stdout, wait_for};
use crate::release::NAME_SERVER_PORT;
use crate::report::assertion::Assertion;

/// The time for all broker Pods to get an IP address. Scheduling and volume provisioning normally take a second.
const SCHEDULING_TIMEOUT: Duration = Duration::from_secs(20);

/// The time to run a command in a container. A container that exits at startup restarts with an increasing back-off.
const EXEC_TIMEOUT: Duration = Duration::from_secs(25);

/// The time for a server to open its port: 3 s on an idle machine, and much longer on a busy one. The timeout can be
/// generous, because no mutation test expects this check to fail.
const PORT_TIMEOUT: Duration = Duration::from_mins(2);

/// The time for all Pods to become ready after the brokers have registered. A broker must first be in sync.
const READY_TIMEOUT: Duration = Duration::from_secs(30);

/// The path of the broker's store.
const STORE_PATH: &str = "/home/rocketmq/store";

/// Checks that all broker Pods exist at the same time, each with a node and an IP address.
pub(super) fn check_brokers_scheduled(context: &mut CheckContext) -> Result<()> {
    wait_for(&format!("address for each of {} brokers", context.broker_count), SCHEDULING_TIMEOUT, || {
        let brokers = context.brokers();
        let scheduled = brokers.iter().filter(|pod| pod.snapshot().address.is_some()).count();
        Ok((scheduled >= context.broker_count).then_some(()))
    })
}

/// Checks that the user of each broker container can write to the store directory.
pub(super) fn check_store_writable(context: &mut CheckContext) -> Result<()> {
    for pod in context.brokers() {
        let what = format!("answer from the container of {}", pod.name);
        let can_write = wait_for(&what, EXEC_TIMEOUT, || Ok(can_write_store(&pod)))?;
        Assertion::User.check(can_write, || format!("the user of {} cannot write to {STORE_PATH}", pod.name))?;
    }
    Ok(())
}

/// Returns whether the container's user can write to the store, or `None` while the container is not running.
fn can_write_store(pod: &PodHandle) -> Option<bool> {
    // Print nothing if the store directory is missing: it appears only once the root file system is built.
    let script = format!("test -d {STORE_PATH} && if test -w {STORE_PATH}; then echo yes; else echo no; fi");
    let handle = pod.snapshot().exec_handle?;
    let mut command = handle.exec(&["sh".to_owned(), "-c".to_owned(), script])?;
    let stdout = capture_stdout(&mut command).ok()?;
    match stdout.as_slice() {
        b"yes\n" => Some(true),
        b"no\n" => Some(false),
        _ => None,
    }
}

/// Checks that each name server and broker accepts TCP connections.
pub(super) fn check_ports_open(context: &mut CheckContext) -> Result<()> {
    let mut listeners = Vec::new();
    for pod in context.release.pods("namesrv") {
        listeners.push((NAME_SERVER_PORT, pod));
    }
    for pod in context.brokers() {
        let listen_port: u16 = context.broker_setting(&pod.name, "listenPort")?.parse()?;
        listeners.push((listen_port, pod));
    }
    for (port, pod) in listeners {
        let ip = pod.snapshot().address.with_context(|| format!("{} has no address", pod.name))?;
        let address = SocketAddr::new(ip.into(), port);
        let what = format!("open port {port} of {}", pod.name);
        wait_for(&what, PORT_TIMEOUT.saturating_sub(context.release.applied.elapsed()), || {
            Ok(TcpStream::connect_timeout(&address, Duration::from_secs(1)).ok())
        })?;
    }
    Ok(())
}

/// Checks that all broker, name server and controller Pods become ready.
pub(super) fn check_pods_ready(context: &mut CheckContext) -> Result<()> {
    wait_for("ready Pods", READY_TIMEOUT, || {
        let mut pods = context.brokers();
        pods.extend(["namesrv", "controller"].iter().flat_map(|component| context.release.pods(component)));
        Ok(pods.iter().all(|pod| pod.snapshot().is_ready).then_some(()))
    })
}
