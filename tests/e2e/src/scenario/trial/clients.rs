//! Checks that an in-cluster client and an external client can produce.

use std::fmt::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};

use super::Trial;
use crate::release::Release;
use crate::rocketmq::driver::Driver;
use crate::scenario::stage::GROUP;
use crate::scenario::traffic::{From, Traffic};
use crate::world::NODES;

/// The timeout for the first message, which covers route lookup, connecting and, at worst, an election.
const FIRST: Duration = Duration::from_secs(12);

/// The timeout of one driver command. The client tries each message three times.
const COMMAND: Duration = Duration::from_secs(30);

/// How many messages follow the first.
const MESSAGES: u32 = 20;

/// An in-cluster client's messages are acknowledged.
pub(super) fn inside_sends(trial: &mut Trial) -> Result<()> {
    let client = Traffic::join(trial.release, &trial.topic, &From::Inside)?;
    let journal = send(client.driver(), &trial.topic)?;
    trial.inside = Some((client, journal));
    Ok(())
}

/// An external client's messages are acknowledged. It uses node addresses and the names in its hosts file.
pub(super) fn outside_sends(trial: &mut Trial) -> Result<()> {
    let client = Traffic::join(trial.release, &trial.topic, &outside(trial)?)?;
    send(client.driver(), &trial.topic).map(drop)
}

/// In controller mode, consumer offsets are replicated to every broker while a consumer runs.
pub(super) fn positions_are_copied(trial: &mut Trial) -> Result<()> {
    if trial.release.pods("controller").is_empty() {
        return Ok(());
    }
    let (client, _) = trial.inside.as_mut().context("no client inside")?;
    client.reads(MESSAGES)?;
    client.position_is_left(GROUP)
}

/// Returns an external client that is configured as `rmq` instructs: node `i` exposes name server `i` and broker `i`.
fn outside(trial: &Trial) -> Result<From> {
    let (mut name_servers, mut hosts) = (Vec::new(), String::new());
    for ((_, address), number) in NODES.iter().zip(0..trial.release.pods("namesrv").len()) {
        let port = trial.node_port(&format!("{}-namesrv-{number}", Release::NAME))?;
        name_servers.push(format!("{address}:{port}"));
    }
    for ((_, address), pod) in NODES.iter().zip(trial.brokers()) {
        writeln!(hosts, "{address} {}", pod.name)?;
    }
    Ok(From::Outside { name_servers: name_servers.join(";"), hosts })
}

/// Sends until one message is acknowledged, and then a batch that must not fail. Returns the journal.
fn send(driver: &Driver, topic: &str) -> Result<PathBuf> {
    let begin = Instant::now();
    loop {
        let sent = driver.send(topic, 1, Duration::ZERO, COMMAND)?;
        if sent.acknowledged == 1 {
            break;
        }
        if begin.elapsed() > FIRST {
            bail!("nothing was acknowledged within {FIRST:?}; the last try: {}", sent.errors_text());
        }
    }
    let sent = driver.send(topic, MESSAGES, Duration::from_millis(5), COMMAND).context("after the first message")?;
    ensure!(sent.acknowledged == u64::from(MESSAGES), "{}", sent.errors_text());
    Ok(sent.file)
}
