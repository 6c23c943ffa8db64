//! A key of broker.conf that DLedger mode never consults.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerStartup.java`, line 176: `haListenPort` is overwritten.
//! - RocketMQ 4.9.3, `store/.../dledger/DLedgerCommitLog.java`: `flushDiskType` does not occur.
//! - openmessaging/dledger 0.2.3, `DLedgerConfig.java`, line 73: flush interval 10 ms.

use super::Check;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostics, say};
use crate::values::Mode;

pub(super) const CHECK: Check = Check::of_model(305, "ineffective-broker-key", run);

const KEYS: &[(&str, &str)] = &[
    ("flushDiskType", "a message is acknowledged when a majority has it, and each member flushes every 10 ms"),
    ("haListenPort", "members replicate through the Raft port"),
    ("transientStorePoolEnable", "only the commit log of the other modes uses it"),
    ("warmMapedFileEnable", "only the commit log of the other modes uses it"),
];

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let raft = model.brokers.iter().filter(|brokers| brokers.is_in(Mode::Dledger));
    for entry in raft.filter_map(|brokers| brokers.config.as_ref().ok()).flatten() {
        let Some((key, reason)) = KEYS.iter().find(|(key, _)| *key == entry.key.value) else { continue };
        diagnostics.push(
            entry
                .key
                .info(CHECK.code, say!("`{}` has no effect in DLedger mode", key))
                .note(*reason)
                .help("take it out, so that nobody relies on it"),
        );
    }
}
