//! Tests `replicated` mode, which has no failover: replicas serve reads while the master is down, and nothing is lost.

use std::time::Duration;

use anyhow::Result;

use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "replicated",
    description: "replicated.yaml on 5.5.0: a group serves reads without its master, and rejects every send without its \
            replicas",
    tools: &[ROCKETMQ_5],
    run,
};

const MESSAGE_COUNT: u32 = 1_000;

/// Stops the master, and checks that the replicas still serve reads. Then runs the master without its replicas, and
/// checks that it rejects every send. Finally restores the group, and checks that no message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let arguments = ["-f", "examples/replicated.yaml", "--set", "broker.groups=1"];
    let release = Release::install(&harness.testbed, "replicated", &arguments)?;
    await_groups(&release, &[BROKER_GROUP], BROKERS_PER_GROUP, measured)?;
    let traffic = Traffic::connect(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(sent.rate());
    Assertion::OneMaster.check(sent.acknowledged == u64::from(MESSAGE_COUNT), || sent.summary())?;
    let master = release.pod(&format!("{BROKER_GROUP}-0"))?;
    master.keep_down()?;
    traffic.await_consumed(MESSAGE_COUNT)?;
    let rejected = traffic.driver().send(traffic.topic(), 1, Duration::ZERO, Duration::from_mins(1))?;
    Assertion::Quorum.check(rejected.acknowledged == 0, || "a message was taken without a master".to_owned())?;
    // RMQ801: the broker group has no master.
    status::expect_problem(&release, "RMQ801", "Unavailable", measured)?;
    let first_replica = release.pod(&format!("{BROKER_GROUP}-1"))?;
    let second_replica = release.pod(&format!("{BROKER_GROUP}-2"))?;
    for pod in [&first_replica, &second_replica] {
        pod.keep_down()?;
    }
    master.allow_restart();
    let ready = wait_for("master", Duration::from_mins(2), || Ok(master.snapshot().is_ready.then_some(())));
    Assertion::Ready.label_error(ready)?;
    let without_replicas = traffic.driver().send(traffic.topic(), 3, Duration::ZERO, Duration::from_mins(1))?;
    let has_only_errors = without_replicas.acknowledged == 0 && without_replicas.other_statuses.is_empty();
    Assertion::Quorum
        .check(has_only_errors, || format!("no replica, and not only errors: {}", without_replicas.summary()))?;
    // RMQ803: replicas are missing or out of sync.
    status::expect_problem(&release, "RMQ803", "Unavailable", measured)?;
    first_replica.allow_restart();
    status::expect_problem(&release, "RMQ803", "Degraded: producers can send", measured)?;
    second_replica.allow_restart();
    faults::await_full_group(&release)?;
    traffic.driver().start_producing(traffic.topic(), Duration::from_millis(5), None)?;
    traffic.await_acknowledgements()?;
    status::expect_healthy(&release, measured)?;
    let resumed = traffic.driver().stop_producing(traffic.topic())?;
    let audit = audit_topic(traffic.driver(), traffic.topic(), &[resumed.file], Duration::from_mins(1))?;
    measured.record_reconciliation(&audit.reconciliation);
    Assertion::NothingLost.check(audit.reconciliation.lost.is_empty(), || audit.reconciliation.describe_lost())?;
    harness.delete_release(&release)
}
