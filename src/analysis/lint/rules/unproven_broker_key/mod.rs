//! A broker.conf key that weakens replication, or is untested with it.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `needHandleHA`.
//! - apache/rocketmq#8066, #9957 and #10195.

use super::{ModelCheck, Rule};
use crate::cluster::ConfigEntry;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Message, MessageArg, Severity};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 406, name: "unproven-broker-key" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model: Some(ModelCheck::Model(check_model)), manifests: &[], suppresses: &[] };

/// A setting, and its effect on a replicated broker group.
struct RiskySetting {
    key: &'static str,
    matches_value: fn(&str) -> bool,
    severity: Severity,
    message: &'static str,
    note: &'static str,
}

const RISKY_SETTINGS: &[RiskySetting] = &[
    RiskySetting {
        key: "asyncLearner",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` makes brokers that never take over",
        note: "a learner copies messages, but never counts as complete",
    },
    RiskySetting {
        key: "duplicationEnable",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` acknowledges messages that no other broker has",
        note: "the master then waits for nobody, and what it alone has is lost with it",
    },
    RiskySetting {
        key: "syncFromLastFile",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` makes replicas without older messages",
        note: "a new replica copies the last file only, and the older messages are gone when it becomes master",
    },
    RiskySetting {
        key: "messageStorePlugIn",
        matches_value: |value| value.contains("Tiered"),
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "replicas write to the tiered storage too, as if they were the master (apache/rocketmq issue 8066)",
    },
    RiskySetting {
        key: "popConsumerKVServiceEnable",
        matches_value: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` keeps what consumers are working on in one broker only",
        note: "it is not copied, so after a change of master these messages come again or late (apache/rocketmq issue 9957)",
    },
    RiskySetting {
        key: "rocksdbCQDoubleWriteEnable",
        matches_value: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "queues in RocksDB were not looked at after a change of master",
    },
    RiskySetting {
        key: "storeType",
        matches_value: |value| value.contains("RocksDB"),
        severity: Severity::Warning,
        message: "`{}: {}` was never tried on a group with copies",
        note: "queues in RocksDB were not looked at after a change of master",
    },
];

fn is_on(value: &str) -> bool {
    value.trim().eq_ignore_ascii_case("true")
}

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let replicated =
        model.brokers.iter().filter(|brokers| brokers.has_mode(Mode::Controller) || brokers.has_mode(Mode::Replicated));
    for entry in replicated.filter_map(|brokers| brokers.config.as_ref().ok()).flatten() {
        let Some(risk) = find_risk(entry) else { continue };
        let args = [risk.key, entry.value.as_str()].map(|text| MessageArg::Text(text.to_owned()));
        let message = Message::new(risk.message, args.into());
        let finding = entry.key.finding(risk.severity, CODE, message).note(risk.note);
        diagnostics.push(finding.help("take it out, or try a change of master with it first"));
    }
}

fn find_risk(entry: &ConfigEntry) -> Option<&'static RiskySetting> {
    RISKY_SETTINGS.iter().find(|risk| risk.key == entry.key.value && (risk.matches_value)(&entry.value))
}
