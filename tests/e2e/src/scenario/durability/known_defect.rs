//! Reproduces a known bug, to detect when it is fixed: since 5.2.0, DLedger loses acknowledged messages after unclean
//! restarts.
//!
//! A recovering broker truncates its consume queues to an offset that is 48 bytes too low for each entry. Messages are
//! lost only if that offset is below the last checkpoint. This needs many entries, and an idle period before each kill.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Result;

use crate::progress::log_progress;
use crate::report::assertion::{Assertion, AssertionFailure};
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "known-defect",
    description: "DLedger on 5.5.0, which rmq renders only with acceptKnownDataLoss, still loses acknowledged messages",
    tools: &[Tool::RocketMq("5.5.0")],
    run,
};

/// The `rmq render` arguments for a DLedger cluster on a RocketMQ version that has the bug.
const DLEDGER_ARGS: [&str; 8] = [
    "--set",
    "version=5.5.0",
    "--set",
    "mode=dledger",
    "--set",
    "acceptKnownDataLoss=true",
    "--set",
    "metrics.enabled=false",
];

/// The pause in sending before each kill: longer than the interval at which a broker writes its checkpoint.
const IDLE_TIME: Duration = Duration::from_secs(75);

/// Enough messages to trigger the bug. The truncation error of 48 bytes per message must exceed the data written
/// between the idle period and the kill, which is 500 messages of 500 bytes.
const MESSAGE_COUNT: u32 = 8_000;

/// The maximum number of master kills. With three brokers, four rounds ensure that one broker is master twice.
const ROUNDS: usize = 4;

/// Kills the master after idle periods, until one broker has been killed twice. Expects acknowledged messages to be
/// lost, because of the known DLedger bug.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("defect", &DLEDGER_ARGS, measured)?;
    let mut traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(5))?;
    let mut restarted = BTreeSet::new();
    for _ in 0..ROUNDS {
        traffic.pause(IDLE_TIME)?;
        traffic.await_acknowledgements()?;
        let (_, pod) = faults::await_master(&release, BROKER_GROUP)?;
        traffic.record_fault(&format!("kill -9 {}", pod.name))?;
        faults::kill_and_await_restart(&release, &pod)?;
        faults::await_full_group(&release)?;
        let was_restarted_before = !restarted.insert(pod.name.clone());
        if was_restarted_before {
            break;
        }
    }
    traffic.await_acknowledgements()?;
    let result = traffic.verify(measured);
    harness.delete_release(&release)?;
    expect_message_loss(result)
}

/// Succeeds only if `result` reports lost messages. If `result` is `Ok`, RocketMQ may have fixed the bug.
/// In that case, `rmq` can stop rejecting DLedger on this version.
fn expect_message_loss(result: Result<()>) -> Result<()> {
    let Err(error) = result else {
        return Assertion::KnownDefect.check(false, || {
            "DLedger on 5.5.0 lost nothing: see whether apache/rocketmq has mended it, then change rule \
             dledger-message-loss"
                .to_owned()
        });
    };
    match AssertionFailure::assertion_of(&error) {
        Some(Assertion::NothingLost | Assertion::UniqueOffsets) => {
            log_progress(&format!("as known: {error:#}"));
            Ok(())
        }
        _ => Err(error),
    }
}
