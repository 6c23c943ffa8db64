//! A broker.conf key that `rmq` derives from other values: overriding it would contradict the manifests.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold `brokerIP1:listenPort` as the broker
//!   sent it.
//! - RocketMQ 5.3.3, `BrokerMetricsManager`, lines 337-346: without a host, metrics are bound to `brokerIP1`.
//! - apache/rocketmq#9854, old files that are never deleted.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, Message, msg};
use crate::lint::shared::config_keys::redacted_key;
use crate::values::Mode;
use crate::values::derived_keys::{
    CONFIG_SECTIONS, DERIVED_KEYS, LOCAL_PROXY_HELP, MODE_SPECIFIC_KEYS, OTLP_HELP, source_field,
};

pub(crate) const CODE: Code = Code { number: 304, name: "derived-broker-key" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "manifests have no derived keys: their author sets every key")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports each broker config key in the values that `rmq` derives itself, or that belongs to another mode.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for entry in cluster.brokers.config.iter().chain(&cluster.brokers.config_unchecked) {
        let Some((message, help)) = derived_key_problem(&entry.key, *cluster.mode) else { continue };
        diagnostics.push(entry.key.error(CODE, message).help(help));
    }
    for (_, file) in CONFIG_SECTIONS {
        for entry in cluster.config_entries(file) {
            let Some(field) = source_field(file, &entry.key) else { continue };
            let key = redacted_key(&entry.key, &entry.value);
            let message = msg!("`{}` cannot be set directly: `rmq` derives it from other values", key);
            let help = match entry.key.as_str() {
                "metricsExporterType" => OTLP_HELP.into(),
                "proxyMode" => LOCAL_PROXY_HELP.into(),
                _ => msg!("remove it: `rmq` derives it from `{}`", field),
            };
            diagnostics.push(entry.key.error(CODE, message).help(help));
        }
    }
}

/// If the values must not set the broker.conf key `key` in this mode, returns the error message and the help.
fn derived_key_problem(key: &str, mode: Mode) -> Option<(Message, &'static str)> {
    let derived = || msg!("`{}` cannot be set directly: `rmq` derives it from other values", key);
    if let Some((_, help)) = DERIVED_KEYS.iter().find(|(known, _)| *known == key) {
        return Some((derived(), help));
    }
    let (_, modes, help) = MODE_SPECIFIC_KEYS.iter().find(|(known, ..)| *known == key)?;
    if modes.contains(&mode) {
        return Some((derived(), help));
    }
    // In DLedger mode, `ineffective-broker-key` reports `haListenPort`. A standalone broker may need the key for
    // replicas that run elsewhere.
    if key == "haListenPort" {
        return None;
    }
    let message = msg!(
        "`{}` applies to `mode: {}`, but the cluster uses `mode: {}`",
        key,
        modes.first()?.as_str(),
        mode.as_str()
    );
    Some((message, "remove the key, or switch modes before the cluster stores any data"))
}
