//! Checks `proxy.config`, `controller.config` and `namesrv.config`, and finds keys that are in the wrong section.

use super::{CODE, MAX_FINDINGS, broker_value_type, describe_key_absence};
use crate::cluster::config::SHARED_LIMITS;
use crate::cluster::{Cluster, ConfigEntry};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, msg};
use crate::lint::shared::config_keys::{intended_key, redacted_key};
use crate::rocketmq::keys::{ConfigFile, Table};
use crate::values::derived_keys::{CONFIG_SECTIONS, section_key, source_field};

pub(super) fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let table = cluster.keys.table;
    for (section, file) in CONFIG_SECTIONS.into_iter().filter(|(_, file)| *file != ConfigFile::Broker) {
        // No file has this many valid keys.
        for entry in cluster.config_entries(file).iter().take(MAX_FINDINGS) {
            let finding = match section_key(table, file, &entry.key) {
                _ if source_field(file, &entry.key).is_some() => None,
                Some(key) => broker_value_type::check_config_value(&key, &entry.value, Some(table.version())),
                None => Some(unknown_key(cluster, section, file, entry)),
            };
            diagnostics.extend(finding.into_iter().collect());
        }
    }
    for entry in &cluster.brokers.config_unchecked {
        if table.broker_key(&entry.key).is_none()
            && let Some(help) = other_section_help(table, ConfigFile::Broker, &entry.key)
        {
            let message = msg!("`{}` is not a broker config key in RocketMQ {}", entry.key.value, table.version());
            diagnostics.push(entry.key.warning(CODE, message).help(help));
        }
    }
}

fn unknown_key(cluster: &Cluster, section: &str, file: ConfigFile, entry: &ConfigEntry) -> Diagnostic {
    let (table, key) = (cluster.keys.table, redacted_key(&entry.key, &entry.value));
    let message = msg!("`{}` is not a key of `{}.config` in RocketMQ {}", key, section, table.version());
    let finding = if cluster.keys.exact {
        entry.key.error(CODE, message)
    } else {
        let note = msg!("no key list for {}; checked against {}", *cluster.version, table.version());
        entry.key.warning(CODE, message).note(note)
    };
    let help = if let Some(absence) = table.absence(file, &entry.key) {
        msg!("`{}` {}: remove it, or change `version`", key, describe_key_absence(absence))
    } else if let Some(help) = other_section_help(table, file, &entry.key) {
        help
    } else {
        intended_key(table, file, &entry.key)
            .map_or_else(|| "remove the key".into(), |name| Message::suggestion(&entry.key, name))
    };
    finding.note("RocketMQ silently ignores unknown keys").help(help)
}

/// Says where to set a key that only another server reads.
pub(super) fn other_section_help(table: Table, own: ConfigFile, key: &str) -> Option<Message> {
    let mut others = CONFIG_SECTIONS.into_iter().filter(|(_, file)| *file != own);
    let (section, file) = others.find(|(_, file)| section_key(table, *file, key).is_some())?;
    let limit = SHARED_LIMITS.iter().find(|limit| file == ConfigFile::Proxy && limit.proxy_key == key);
    Some(match (source_field(file, key), limit) {
        (Some(field), _) => msg!("remove it: `rmq` derives it from `{}`", field),
        (None, Some(limit)) => {
            msg!("it is a key of `proxy.config`; to raise the limit, set `broker.config.{}`", limit.broker_key)
        }
        (None, None) => msg!("move it to `{}.config`", section),
    })
}
