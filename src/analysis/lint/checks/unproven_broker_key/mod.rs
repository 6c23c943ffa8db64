//! A key of broker.conf that makes copies worth less than they seem.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `needHandleHA`.
//! - apache/rocketmq#8066, #9957 and #10195.

use super::Check;
use crate::cluster::ConfigEntry;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostics, Gap, Sentence, Severity};
use crate::values::Mode;

pub(super) const CHECK: Check = Check::of_model(406, "unproven-broker-key", run);

/// A setting with what it does to a group with copies.
struct Risk {
    key: &'static str,
    is_meant: fn(&str) -> bool,
    severity: Severity,
    message: &'static str,
    note: &'static str,
}

const RISKS: &[Risk] = &[
    Risk {
        key: "asyncLearner",
        is_meant: is_on,
        severity: Severity::Error,
        message: "`{}: {}` makes brokers that never take over",
        note: "a learner copies messages, but never counts as complete",
    },
    Risk {
        key: "duplicationEnable",
        is_meant: is_on,
        severity: Severity::Error,
        message: "`{}: {}` acknowledges messages that no other broker has",
        note: "the master then waits for nobody, and what it alone has is lost with it",
    },
    Risk {
        key: "syncFromLastFile",
        is_meant: is_on,
        severity: Severity::Error,
        message: "`{}: {}` makes replicas without older messages",
        note: "a new replica copies the last file only, and the older messages are gone when it becomes master",
    },
    Risk {
        key: "messageStorePlugIn",
        is_meant: |value| value.contains("Tiered"),
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "replicas write to the tiered storage too, as if they were the master (apache/rocketmq issue 8066)",
    },
    Risk {
        key: "popConsumerKVServiceEnable",
        is_meant: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` keeps what consumers are working on in one broker only",
        note: "it is not copied, so after a change of master these messages come again or late (apache/rocketmq issue 9957)",
    },
    Risk {
        key: "rocksdbCQDoubleWriteEnable",
        is_meant: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "queues in RocksDB were not looked at after a change of master",
    },
    Risk {
        key: "storeType",
        is_meant: |value| value.contains("RocksDB"),
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "queues in RocksDB were not looked at after a change of master",
    },
];

fn is_on(value: &str) -> bool {
    value.trim().eq_ignore_ascii_case("true")
}

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let copied = model.brokers.iter().filter(|one| one.is_in(Mode::Controller) || one.is_in(Mode::Replicated));
    for entry in copied.filter_map(|brokers| brokers.config.as_ref().ok()).flatten() {
        let Some(risk) = risk(entry) else { continue };
        let gaps = [risk.key, entry.value.as_str()].map(|text| Gap::Text(text.to_owned()));
        let message = Sentence::new(risk.message, gaps.into());
        let found = entry.key.finding(risk.severity, CHECK.code, message).note(risk.note);
        diagnostics.push(found.help("take it out, or try a change of master with it first"));
    }
}

fn risk(entry: &ConfigEntry) -> Option<&'static Risk> {
    RISKS.iter().find(|risk| risk.key == entry.key.value && (risk.is_meant)(&entry.value))
}
