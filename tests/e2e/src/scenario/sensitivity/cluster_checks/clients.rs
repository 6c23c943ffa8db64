//! Checks that an in-cluster client and an external client can produce.

use std::fmt::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};

use super::CheckContext;
use crate::release::Release;
use crate::rocketmq::driver::Driver;
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::testbed::NODES;

/// The timeout for the first message, which covers route lookup, connecting and, at worst, an election.
const FIRST_MESSAGE_TIMEOUT: Duration = Duration::from_secs(12);

/// The timeout of one command to the Java test client, which tries to send each message three times.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(30);

/// How many messages a client sends after its first acknowledged message.
const MESSAGE_COUNT: u32 = 20;

/// Checks that the brokers acknowledge the messages of an in-cluster client.
pub(super) fn check_internal_client_sends(context: &mut CheckContext) -> Result<()> {
    let client = Traffic::connect_to_topic(context.release, &context.topic, &ClientKind::InCluster)?;
    let journal = send_test_messages(client.driver(), &context.topic)?;
    context.in_cluster_client = Some((client, journal));
    Ok(())
}

/// Checks that the brokers acknowledge the messages of an external client, which uses node addresses and a hosts file.
pub(super) fn check_external_client_sends(context: &mut CheckContext) -> Result<()> {
    let client = Traffic::connect_to_topic(context.release, &context.topic, &external_client_kind(context)?)?;
    send_test_messages(client.driver(), &context.topic).map(drop)
}

/// In controller mode, checks that consumer offsets are replicated to every broker while a consumer runs.
pub(super) fn check_offsets_replicated(context: &mut CheckContext) -> Result<()> {
    if context.release.pods("controller").is_empty() {
        return Ok(());
    }
    let (client, _) = context.in_cluster_client.as_mut().context("no client inside")?;
    client.await_consumed(MESSAGE_COUNT)?;
    client.commit_idle_consumer_offset(BROKER_GROUP)
}

/// Returns an external client that is configured as `rmq` instructs: node `i` exposes name server `i` and broker `i`.
fn external_client_kind(context: &CheckContext) -> Result<ClientKind> {
    let (mut name_servers, mut hosts) = (Vec::new(), String::new());
    let name_server_count = context.release.pods("namesrv").len();
    for (number, (_, address)) in NODES.iter().enumerate().take(name_server_count) {
        let port = context.node_port(&format!("{}-namesrv-{number}", Release::DEFAULT_NAME))?;
        name_servers.push(format!("{address}:{port}"));
    }
    for ((_, address), pod) in NODES.iter().zip(context.brokers()) {
        writeln!(hosts, "{address} {}", pod.name)?;
    }
    Ok(ClientKind::External { name_servers: name_servers.join(";"), hosts })
}

/// Retries until one message is acknowledged. Then sends a batch, all of which must be acknowledged.
/// Returns the file that lists the acknowledged messages.
fn send_test_messages(driver: &Driver, topic: &str) -> Result<PathBuf> {
    let begin = Instant::now();
    loop {
        let sent = driver.send(topic, 1, Duration::ZERO, COMMAND_TIMEOUT)?;
        if sent.acknowledged == 1 {
            break;
        }
        if begin.elapsed() > FIRST_MESSAGE_TIMEOUT {
            bail!("nothing was acknowledged within {FIRST_MESSAGE_TIMEOUT:?}; the last try: {}", sent.summary());
        }
    }
    let sent = driver
        .send(topic, MESSAGE_COUNT, Duration::from_millis(5), COMMAND_TIMEOUT)
        .context("after the first message")?;
    ensure!(sent.acknowledged == u64::from(MESSAGE_COUNT), "{}", sent.summary());
    Ok(sent.file)
}
