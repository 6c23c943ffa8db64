//! The cluster of examples/three-nodes.yaml starts, accepts 1,000 messages and delivers them.

use std::time::Duration;

use anyhow::Result;

use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::scenario::harness::{BROKER_GROUP, Harness, check_smoke_test};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{Scenario, availability::placement, installation::topics, observability::status};

const MESSAGE_COUNT: u32 = 1_000;

pub const SCENARIO: Scenario = Scenario {
    name: "boot",
    description: "three-nodes.yaml starts, elects one master, accepts 1,000 messages, creates its topics and passes the \
            smoke test",
    tools: &[],
    run,
};

/// Checks the basics on the shared cluster: node pinning, sending and reading back, topic creation, the smoke test
/// and `rmq status`.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    placement::check_broker_node_pinning(release)?;
    // RocketMQ 4 brokers do not support topic types. The declared topics replicate while the messages are sent.
    let with_topics = release.upgrade(&["--set-json", r#"topics=[{"name":"orders"}],groups=[{"name":"workers"}]"#])?;
    let traffic = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGE_COUNT, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(sent.rate());
    Assertion::OneMaster.check(sent.acknowledged == u64::from(MESSAGE_COUNT), || {
        format!("{} of {MESSAGE_COUNT} were acknowledged; met: {}", sent.acknowledged, sent.summary())
    })?;
    let audit = audit_topic(traffic.driver(), traffic.topic(), &[sent.file], Duration::from_secs(30))?;
    measured.record_reconciliation(&audit.reconciliation);
    Assertion::NothingLost.check(audit.reconciliation.lost.is_empty(), || audit.reconciliation.describe_lost())?;
    topics::await_topics_created(&with_topics)?;
    check_smoke_test(release)?;
    status::expect_healthy(release, measured)
}
