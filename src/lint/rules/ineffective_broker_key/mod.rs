//! A broker.conf key that has no effect in DLedger mode, with `SYNC_FLUSH`, or through a proxy.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerStartup.java`, line 176: `haListenPort` is overwritten.
//! - RocketMQ 4.9.3, `store/.../dledger/DLedgerCommitLog.java`: `flushDiskType` does not occur.
//! - openmessaging/dledger 0.2.3, `DLedgerConfig.java`, line 73: flush interval 10 ms.

use super::{Check, ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Severity, msg};
use crate::lint::shared::harmful_setting::HarmfulSetting;
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 305, name: "ineffective-broker-key" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Both(check_model, check_values)),
    manifest_checks: &[Check::Setting(&FLUSH_TYPE_WITH_DLEDGER), Check::Setting(&INTERVAL_WITH_SYNC_FLUSH)],
    suppresses: &[],
};

/// The keys that have no effect in DLedger mode, each with the reason.
const KEYS_IGNORED_BY_DLEDGER: &[(&str, &str)] = &[
    ("flushDiskType", "a message is acknowledged when a quorum has it, and each replica flushes every 10 ms"),
    ("haListenPort", "replication uses the Raft port"),
    ("transientStorePoolEnable", "only the commit log in non-DLedger modes uses this key"),
    ("warmMapedFileEnable", "only the commit log in non-DLedger modes uses this key"),
];

/// Matches `flushDiskType=SYNC_FLUSH` in a config file that enables DLedger, which ignores the key.
const FLUSH_TYPE_WITH_DLEDGER: HarmfulSetting = HarmfulSetting {
    pattern: "flushDiskType=SYNC_FLUSH",
    is_harmful: |file| file.is_on("enableDLegerCommitLog"),
    severity: Severity::Info,
    code: CODE,
    message: "`flushDiskType` has no effect in DLedger mode",
    help: "remove the key to avoid confusion",
};

/// Matches `flushIntervalCommitLog`, with any value, in a config file that uses `SYNC_FLUSH`.
const INTERVAL_WITH_SYNC_FLUSH: HarmfulSetting = HarmfulSetting {
    pattern: "flushIntervalCommitLog",
    is_harmful: |file| file.value("flushDiskType") == Some("SYNC_FLUSH"),
    severity: Severity::Info,
    code: CODE,
    message: "`flushIntervalCommitLog` has no effect with `SYNC_FLUSH`: each message is flushed immediately",
    help: "remove the key to avoid confusion",
};

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let dledger_brokers = model.brokers.iter().filter(|brokers| brokers.has_mode(Mode::Dledger));
    for entry in dledger_brokers.filter_map(|brokers| brokers.config.as_ref().ok()).flatten() {
        let Some((key, reason)) = KEYS_IGNORED_BY_DLEDGER.iter().find(|(key, _)| *key == entry.key.value) else {
            continue;
        };
        diagnostics.push(
            entry
                .key
                .info(CODE, msg!("`{}` has no effect in DLedger mode", key))
                .note(*reason)
                .help("remove the key to avoid confusion"),
        );
    }
}

/// The keys that do not apply to the gRPC clients of a proxy, each with the reason.
const KEYS_IGNORED_BY_PROXIES: [(&str, Severity, &str); 5] = [
    (
        "autoCreateTopicEnable",
        Severity::Warning,
        "gRPC clients need a route before they send, so declare their topics in `topics`",
    ),
    (
        "messageDelayLevel",
        Severity::Info,
        "gRPC clients set a delivery time, and their retries follow the consumer group's policy",
    ),
    ("slaveReadEnable", Severity::Info, "gRPC consumers use POP requests, which proxies send to the master"),
    ("longPollingEnable", Severity::Info, "gRPC consumers use POP requests, which proxies send to the master"),
    ("traceTopicEnable", Severity::Info, "gRPC clients do not write to the trace topic"),
];

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.proxies.is_none() {
        return;
    }
    for (key, severity, reason) in KEYS_IGNORED_BY_PROXIES {
        let neutral = if key == "longPollingEnable" { "true" } else { "false" };
        if let Some(entry) = cluster.brokers.config_entry(key).filter(|entry| *entry.value != neutral) {
            let finding = entry.key.finding(severity, CODE, msg!("`{}` has no effect on gRPC clients", key));
            diagnostics.push(finding.note(reason).help("remove the key, unless remoting clients need it"));
        }
    }
}
