//! Reads a topic back and reconciles it. A message counts as lost only if it stays missing after retries.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};

use super::driver::Driver;
use super::driver::replies::Drained;
use super::ledger::account::Account;
use super::ledger::{self, Acknowledged};
use crate::patience::Patience;

/// The longest time for which one drain retries a failing broker.
const PATIENCE: Duration = Duration::from_secs(20);

/// The result of an audit.
pub struct Audit {
    pub account: Account,
    /// The number of messages whose body differs from the one that was sent.
    pub damaged: u64,
}

/// Drains a topic and compares it with the journals of all its producers.
///
/// A new master may still be rebuilding its consume queues, and a restarted name server has no routes yet. So the drain
/// is repeated while messages are missing, until `timeout`.
pub fn audit(reader: &Driver, topic: &str, journals: &[PathBuf], patience: Duration) -> Result<Audit> {
    let acknowledged: Vec<Vec<Acknowledged>> =
        journals.iter().map(|journal| ledger::acknowledged(journal)).collect::<Result<_>>()?;
    let acknowledged = acknowledged.concat();
    let mut left = Patience::new(patience);
    loop {
        let audit = audit_once(reader, topic, &acknowledged, PATIENCE.min(patience));
        let is_whole = audit.as_ref().is_ok_and(|audit| audit.account.lost.is_empty());
        if is_whole || left.is_over() {
            return audit;
        }
        thread::sleep(Duration::from_secs(1));
    }
}

fn audit_once(reader: &Driver, topic: &str, acknowledged: &[Acknowledged], patience: Duration) -> Result<Audit> {
    let drained = reader.drain(topic, patience).with_context(|| format!("draining {topic}"))?;
    Ok(Audit { account: account(acknowledged, &drained, &drained.file)?, damaged: drained.damaged })
}

fn account(acknowledged: &[Acknowledged], drained: &Drained, file: &Path) -> Result<Account> {
    let first: BTreeMap<(String, u32), u64> =
        drained.queues.iter().map(|queue| ((queue.broker.clone(), queue.number), queue.min)).collect();
    Ok(Account::new(acknowledged, &ledger::drained(file)?, &first))
}
