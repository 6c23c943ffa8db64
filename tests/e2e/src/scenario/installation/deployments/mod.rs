//! Deployments that differ from the examples. Most take their values from the manual.

pub mod admission;
mod admission_cases;
pub mod gateway;
pub mod platform;
pub mod quota;
pub mod restored;
pub mod shared;
pub mod smallest;
mod traefik;
pub mod version_4;
pub mod volumes;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::observability::status::await_toolbox;
use crate::scenario::shell::Shell;
use crate::scenario::traffic::Traffic;
use crate::testbed::Testbed;

const SMALLEST: &str = "mode=standalone,namesrv.replicas=1,console.enabled=false";
const MESSAGE_COUNT: u32 = 500;
const TIMEOUT: Duration = Duration::from_mins(2);

/// Saves the code block after `<!-- step: NAME -->`, and returns the file's path.
fn documented_values(testbed: &Testbed, page: &str, name: &str) -> Result<String> {
    let shell = Shell::new(testbed, &format!("values-{name}"), &[])?;
    let path = shell.dir.join("values.yaml");
    std::fs::write(&path, shell.read_code_block(page, &format!("step: {name}"))?)?;
    Ok(path.display().to_string())
}

/// Runs a command in the toolbox, and returns its stdout and stderr.
pub fn toolbox_output(release: &Release, command: &str) -> Result<String> {
    let arguments: Vec<String> = command.split(' ').map(str::to_owned).collect();
    let handle = await_toolbox(release)?.snapshot().exec_handle;
    let output = handle.and_then(|handle| handle.exec(&arguments)).context("the toolbox has stopped")?.output()?;
    Ok(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

/// Sends [`MESSAGE_COUNT`] messages, and returns their journal.
pub fn send_messages(traffic: &Traffic) -> Result<PathBuf> {
    traffic.await_first_message()?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, TIMEOUT)?;
    Assertion::InClusterSends.check(sent.acknowledged == u64::from(MESSAGE_COUNT), || sent.summary())?;
    Ok(sent.file)
}

pub fn ensure_stored(traffic: &Traffic, journal: PathBuf, measured: &mut Measurements) -> Result<()> {
    let reconciliation = audit_topic(traffic.driver(), traffic.topic(), &[journal], TIMEOUT)?.reconciliation;
    measured.record_reconciliation(&reconciliation);
    Assertion::NothingLost.check(reconciliation.lost.is_empty(), || reconciliation.describe_lost())
}
