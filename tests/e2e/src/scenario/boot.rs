//! The cluster of the original chart starts, accepts 1,000 messages and delivers them.

use std::time::Duration;

use anyhow::Result;

use super::stage::{GROUP, Stage, message_is_read};
use super::traffic::{From, Traffic};
use super::{Extent, Scenario, placement, topics};
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::audit::audit;

const MESSAGES: u32 = 1_000;

pub const SCENARIO: Scenario = Scenario {
    name: "boot",
    about: "three-nodes.yaml starts, elects one master, accepts 1,000 messages, creates its topics and passes the \
            smoke test",
    extent: Extent::Always,
    tools: &[],
    run,
};

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    placement::pinned(release)?;
    // These brokers do not support topic types. The topics are replicated while the messages are sent.
    let with_topics = release.changed(&["--set-json", r#"topics=[{"name":"orders"}],groups=[{"name":"workers"}]"#])?;
    let traffic = Traffic::connect(release, GROUP, &From::Inside)?;
    let sent = traffic.driver().send(traffic.topic(), MESSAGES, Duration::ZERO, Duration::from_mins(2))?;
    measured.rate = Some(sent.rate());
    Assertion::OneLeader.check(sent.acknowledged == u64::from(MESSAGES), || {
        format!("{} of {MESSAGES} were acknowledged; met: {}", sent.acknowledged, sent.errors_text())
    })?;
    let audit = audit(traffic.driver(), traffic.topic(), &[sent.file], Duration::from_secs(30))?;
    measured.note_account(&audit.account);
    Assertion::NothingLost.check(audit.account.lost.is_empty(), || audit.account.lost_text())?;
    topics::made(&with_topics)?;
    message_is_read(release)
}
