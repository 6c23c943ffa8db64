//! A valid setting that cannot work, because a volume, a class or another setting is missing.
//!
//! The key tables say which keys name a path or a class, which belong to a plug-in, and what a switch needs.
//!
//! Sources:
//! - RocketMQ 5.5.0, `tieredstore/.../MessageStoreConfig.java`: the default backend is `MemoryFileSegment`.
//! - apache/rocketmq-mqtt, README, "Meta Persistence".

mod limits;
mod switches;
mod volumes;

use super::{ModelCheck, Rule};
use crate::cluster::{Cluster, ConfigEntry, naming};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, Message, msg, nearest};
use crate::rocketmq::Image;
use crate::rocketmq::keys::{ConfigClass, ConfigFile, Dependency, OWN_PACKAGE};
use crate::values::derived_keys::{CONFIG_SECTIONS, section_key, source_field};
use crate::values::is_derived_key;
use volumes::Storage;

pub(crate) const CODE: Code = Code { number: 342, name: "unmet-dependency" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "another chart's image may contain any directory or class")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let plug_in = cluster.brokers.config_entry("messageStorePlugIn").filter(|entry| !entry.value.is_empty());
    let mut is_missing_plug_in = plug_in.is_none() && cluster.brokers.config_secret.is_empty();
    for (_, file) in CONFIG_SECTIONS {
        for entry in cluster.config_entries(file) {
            let Some(key) = section_key(cluster.keys.table, file, &entry.key) else { continue };
            let finding = match key.dependency() {
                _ if entry.value.is_empty() || is_derived_key(key.name) || source_field(file, key.name).is_some() => {
                    None
                }
                _ if key.class == ConfigClass::TieredStoreConfig && std::mem::take(&mut is_missing_plug_in) => {
                    let warning = entry
                        .key
                        .warning(CODE, msg!("`{}` has no effect without the tiered storage plug-in", key.name));
                    Some(warning.help(msg!("set `{}`", Edit::set("broker.config.messageStorePlugIn", TIERED_PLUG_IN))))
                }
                Some(Dependency::Class) => {
                    entry.value.split(',').find_map(|class| check_class(cluster, &entry, class.trim()))
                }
                Some(path) => check_path(cluster, file, &entry, path),
                None => None,
            };
            diagnostics.extend(finding.into_iter().collect());
        }
    }
    let tiered = plug_in.filter(|entry| entry.value.contains(TIERED_PLUG_IN));
    let findings = [
        tiered.and_then(|entry| check_tiered_backend(cluster, entry)),
        check_kv_config(cluster),
        volumes::check_static(cluster),
    ];
    diagnostics.extend(findings.into_iter().flatten().collect());
    switches::check(cluster, diagnostics);
    limits::check(cluster, diagnostics);
}

const TIERED_PLUG_IN: &str = "org.apache.rocketmq.tieredstore.TieredMessageStore";

fn check_class(cluster: &Cluster, entry: &ConfigEntry, class: &str) -> Option<Diagnostic> {
    let table = cluster.keys.table;
    let process = &cluster.brokers.process;
    let has_only_official_classes = Image::from_reference(&process.origin).is_official()
        && process.workload.extra_volume_mounts.is_empty()
        && cluster.patches.is_empty();
    let stops_broker = has_only_official_classes && entry.key.value == "messageStorePlugIn";

    let name = class.strip_prefix(OWN_PACKAGE).or(stops_broker.then_some(class))?;
    if table.plug_in_classes().any(|known| known == name) {
        return None;
    }
    let moved = table.plug_in_classes().find(|known| known.rsplit('.').next() == name.rsplit('.').next());
    let help = match moved.or_else(|| nearest(name, table.plug_in_classes())) {
        Some(known) => Message::suggestion(class, &format!("{OWN_PACKAGE}{known}")),
        None => "use a class of this version, or an image that adds the class".into(),
    };
    let message = msg!("`{}` names a class that RocketMQ {} does not provide for it", entry.key.value, table.version());
    let finding = if stops_broker { entry.value.error(CODE, message) } else { entry.value.warning(CODE, message) };
    Some(finding.help(help))
}

fn check_path(cluster: &Cluster, file: ConfigFile, entry: &ConfigEntry, kind: Dependency) -> Option<Diagnostic> {
    let key = &entry.key.value;
    let message = match (volumes::storage_at(cluster, file, &entry.value)?, kind) {
        (Storage::ReadOnly, _) => msg!("`{}` is not on a writable volume, so the server cannot write there", key),
        (Storage::Temporary, Dependency::DataPath) => {
            msg!("`{}` is not on a persistent volume, so its data is lost with the Pod", key)
        }
        _ => return None,
    };
    let help = match file {
        ConfigFile::NameServer if kind == Dependency::DataPath => {
            msg!("remove the key, and set `namesrv.persistence.enabled: true`")
        }
        _ => {
            let store = cluster.groups.first().map_or(naming::STORE_DIR, |group| &group.store_path);
            let directory = if kind == Dependency::DataPath { store } else { "/tmp" };
            msg!("use a path below {}, or mount a PVC with `extraVolumes` and `extraVolumeMounts`", directory)
        }
    };
    Some(entry.value.warning(CODE, message).help(help))
}

/// Checks the effective values of the plug-in's keys, because their defaults store nothing.
fn check_tiered_backend(cluster: &Cluster, plug_in: &ConfigEntry) -> Option<Diagnostic> {
    let table = cluster.keys.table;
    let on_files = table.plug_in_classes().find(|class| class.ends_with("PosixFileSegment"))?;
    let (mut uses_files, mut empty_path) = (false, None);
    for key in table.broker_keys().filter(|key| key.class == ConfigClass::TieredStoreConfig) {
        let value = cluster.broker_setting(key.name).unwrap_or_default();
        match key.dependency() {
            Some(Dependency::Class) if value.starts_with(OWN_PACKAGE) && value.contains(".Memory") => {
                let message = msg!("`{}` is an in-memory backend, so tiered storage keeps no message", key.name);
                let warning = cluster.brokers.config_entry(key.name).unwrap_or(plug_in).value.warning(CODE, message);
                let class = format!("{OWN_PACKAGE}{on_files}");
                return Some(warning.help(msg!("set `{}`", Edit::set(&format!("broker.config.{}", key.name), class))));
            }
            Some(Dependency::Class) => uses_files |= value.ends_with(on_files),
            Some(Dependency::DataPath) if value.is_empty() => empty_path = Some(key.name),
            _ => {}
        }
    }
    let key = empty_path.filter(|_| uses_files)?;
    let warning = plug_in.value.warning(CODE, msg!("tiered storage has no directory, because `{}` is not set", key));
    Some(warning.help("set it to a directory on a PVC from `extraVolumes`"))
}

/// RocketMQ MQTT and ordered topics keep their metadata in the name servers' KV config.
fn check_kv_config(cluster: &Cluster) -> Option<Diagnostic> {
    if cluster.shares_name_servers()
        || cluster.values.namesrv.persistence.enabled
        || cluster.config_entry(ConfigFile::NameServer, "kvConfigPath").is_some()
    {
        return None;
    }
    let features = [(ConfigFile::Broker, "enableLmq"), (ConfigFile::NameServer, "orderMessageEnable")];
    let mut entries = features.into_iter().filter_map(|(file, key)| cluster.config_entry(file, key));
    let entry = entries.find(|entry| entry.value.eq_ignore_ascii_case("true"))?;
    let warning = entry.key.warning(
        CODE,
        "name servers without a volume cannot keep the KV config, which RocketMQ MQTT and ordered topics use",
    );
    Some(warning.help(msg!("set `{}`", Edit::set("namesrv.persistence.enabled", true))))
}
