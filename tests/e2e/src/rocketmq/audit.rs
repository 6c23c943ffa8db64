//! Reads a whole topic and compares it with the acknowledged messages. Reads again while messages are missing.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};

use super::driver::Driver;
use super::driver::replies::TopicContents;
use super::ledger::reconciliation::Reconciliation;
use super::ledger::{self, AckedMessage};
use crate::deadline::Deadline;

/// How long one read of the whole topic keeps retrying a failing broker.
const TOPIC_READ_TIMEOUT: Duration = Duration::from_secs(20);

/// The result of reading a topic back and comparing it with the acknowledged messages.
pub struct DeliveryAudit {
    pub reconciliation: Reconciliation,
    /// The number of messages whose body differs from the one that was sent.
    pub damaged: u64,
}

/// Reads a whole topic and compares it with `journals`, the files in which its producers list acknowledged messages.
///
/// A new master may still be rebuilding its consume queues, and a restarted name server has no routes yet. So the topic
/// is read again while messages are missing, until `timeout`.
pub fn audit_topic(driver: &Driver, topic: &str, journals: &[PathBuf], timeout: Duration) -> Result<DeliveryAudit> {
    let mut acknowledged: Vec<AckedMessage> = Vec::new();
    for journal in journals {
        acknowledged.extend(ledger::parse_acked_messages(journal)?);
    }
    let mut deadline = Deadline::new(timeout);
    loop {
        let audit = audit_once(driver, topic, &acknowledged, TOPIC_READ_TIMEOUT.min(timeout));
        let is_complete = audit.as_ref().is_ok_and(|audit| audit.reconciliation.lost.is_empty());
        if is_complete || deadline.has_expired() {
            return audit;
        }
        thread::sleep(Duration::from_secs(1));
    }
}

fn audit_once(driver: &Driver, topic: &str, acknowledged: &[AckedMessage], timeout: Duration) -> Result<DeliveryAudit> {
    let contents = driver.read_whole_topic(topic, timeout).with_context(|| format!("draining {topic}"))?;
    Ok(DeliveryAudit {
        reconciliation: compare_with_acknowledged(acknowledged, &contents, &contents.file)?,
        damaged: contents.damaged,
    })
}

/// Reconciles the acknowledged messages with the messages listed in `file`, which were read from the topic.
fn compare_with_acknowledged(
    acknowledged: &[AckedMessage],
    contents: &TopicContents,
    file: &Path,
) -> Result<Reconciliation> {
    // Maps (broker group, queue ID) to the offset of the oldest message that retention has kept.
    let min_offsets: BTreeMap<(String, u32), u64> =
        contents.queues.iter().map(|queue| ((queue.broker.clone(), queue.number), queue.min)).collect();
    Ok(Reconciliation::new(acknowledged, &ledger::parse_read_messages(file)?, &min_offsets))
}
