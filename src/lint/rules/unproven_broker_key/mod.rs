//! A broker.conf key that weakens replication, or is untested with it.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../CommitLog.java`, `needHandleHA`.
//! - RocketMQ 5.5.0, `store/.../TimerMessageRocksDBStore.java`, `putMsgWithRetry`.
//! - apache/rocketmq#8066, #9957 and #10195.

use super::{ModelCheck, Rule};
use crate::cluster::ConfigEntry;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Message, MessageArg, Severity};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 406, name: "unproven-broker-key" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// A setting, and its effect on a replicated broker group.
struct RiskySetting {
    key: &'static str,
    matches_value: fn(&str) -> bool,
    severity: Severity,
    message: &'static str,
    note: &'static str,
    help: &'static str,
}

const REMOVE_OR_TEST_HELP: &str = "remove the key, or test a failover with it first";

/// The broker settings that weaken replication or are untested with it. In `message`, `{}: {}` is the key and its
/// value.
const RISKY_SETTINGS: &[RiskySetting] = &[
    RiskySetting {
        key: "asyncLearner",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` prevents brokers from being elected master",
        note: "a learner replicates messages, but never joins the SyncStateSet",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "duplicationEnable",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` acknowledges messages before they are replicated",
        note: "the master does not wait for replicas, so unreplicated messages are lost if it fails",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "syncFromLastFile",
        matches_value: is_on,
        severity: Severity::Error,
        message: "`{}: {}` makes new replicas skip older messages",
        note: "a new replica copies only the last commit log file, so older messages are lost if it becomes master",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "messageStorePlugIn",
        matches_value: |value| value.contains("Tiered"),
        severity: Severity::Warning,
        message: "`{}: {}` is untested with replication",
        note: "slaves also write to tiered storage, as if they were the master (apache/rocketmq issue 8066)",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "popConsumerKVServiceEnable",
        matches_value: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` stores the state of in-flight messages on one broker only",
        note: "this state is not replicated, so a failover duplicates or delays these messages (apache/rocketmq issue \
             9957)",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "rocksdbCQDoubleWriteEnable",
        matches_value: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` is untested with replication",
        note: "failover is untested with RocksDB consume queues",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "storeType",
        matches_value: |value| value.contains("RocksDB"),
        severity: Severity::Warning,
        message: "`{}: {}` is untested with replication",
        note: "failover is untested with RocksDB consume queues",
        help: REMOVE_OR_TEST_HELP,
    },
    RiskySetting {
        key: "timerRocksDBEnable",
        matches_value: is_on,
        severity: Severity::Warning,
        message: "`{}: {}` loses timer messages that become due during a failover",
        note: "a replica cannot write a due message, so it discards the message and does not deliver it as master",
        help: "remove the key; on a running cluster, first wait until no timer message is pending",
    },
];

fn is_on(value: &str) -> bool {
    value.trim().eq_ignore_ascii_case("true")
}

/// Reports each entry of `RISKY_SETTINGS` that occurs in the config of a replicated broker group.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let replicated =
        model.brokers.iter().filter(|brokers| brokers.has_mode(Mode::Controller) || brokers.has_mode(Mode::Replicated));
    for entry in replicated.filter_map(|brokers| brokers.config.as_ref().ok()).flatten() {
        let Some(risk) = find_risk(entry) else { continue };
        let args = [risk.key, entry.value.as_str()].map(|text| MessageArg::Text(text.to_owned()));
        let message = Message::new(risk.message, args.into());
        let finding = entry.key.finding(risk.severity, CODE, message).note(risk.note);
        diagnostics.push(finding.help(risk.help));
    }
}

fn find_risk(entry: &ConfigEntry) -> Option<&'static RiskySetting> {
    RISKY_SETTINGS.iter().find(|risk| risk.key == entry.key.value && (risk.matches_value)(&entry.value))
}
