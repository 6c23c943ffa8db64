//! A config key that this RocketMQ version silently ignores.
//!
//! Sources:
//! - RocketMQ 4.9.3, `common/.../MixAll.java`, lines 317-355: a key takes effect only if a setter of that name exists.

mod sections;

use std::collections::BTreeSet;

use super::{Check, LintContext, ModelCheck, Rule, ServerConfig, broker_value_type};
use crate::cluster::agent::is_agent_setting;
use crate::cluster::model::{Model, ModelSource};
use crate::cluster::{ConfigEntry, KnownKeys, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, Severity, msg};
use crate::lint::shared::config_keys::{
    ignored_key_severity, intended_key, is_same_key, key_prefix, newest_key_definition, redacted_key,
};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, Absence, ConfigFile, Table, find_rename};

pub(crate) const CODE: Code = Code { number: 302, name: "unknown-broker-key" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Both(check_model, sections::check_values)),
    manifest_checks: &[Check::Line(check_line), Check::Global(check_unread_files)],
    suppresses: &[],
};

/// The maximum number of unknown keys to report per config, because each one is compared with all known keys.
const MAX_FINDINGS: usize = 1000;

/// Each kind of config file, with the role that reads it.
const CONFIG_FILES: [(ConfigFile, Role); 4] = [
    (ConfigFile::Broker, Role::Broker),
    (ConfigFile::NameServer, Role::NameServer),
    (ConfigFile::Controller, Role::Controller),
    (ConfigFile::Proxy, Role::Proxy),
];

/// The version that renamed `mapedFileSize…` to `mappedFileSize…`. No other key was removed between 4.2.0 and the
/// oldest version for which `rmq` has a list of keys.
const MAPPED_KEY_RENAME_VERSION: Version = Version::new(4, 5, 2);

const REMOVE_KEY_HELP: &str = "remove the key";

/// Reports the broker config keys that are not in the key list of the brokers' RocketMQ version.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let input_kind = model.source;
    for brokers in &model.brokers {
        let (Ok(keys), Ok(version), Ok(config)) = (&brokers.keys, &brokers.version, &brokers.config) else { continue };
        // `rmq` generates some keys from other values, and always uses the names that the RocketMQ version expects.
        let is_derived = |key: &str| input_kind == ModelSource::Values && crate::values::is_derived_key(key);
        // RocketMQ 5.3.2 reads this key, but `rmq` checks that version against the key list of 5.3.0, which lacks it.
        let is_unlisted_key = |key: &str| key == "timerEnableRetryUntilSuccess" && version.can_retry_timer_messages();
        let is_known = |key: &str| is_derived(key) || is_unlisted_key(key) || keys.table.broker_key(key).is_some();
        let is_rendered =
            |entry: &ConfigEntry| input_kind == ModelSource::Manifests && is_agent_setting(&entry.key, &entry.value);
        let is_unknown = |entry: &&ConfigEntry| !is_known(&entry.key) && !is_rendered(entry);
        for entry in config.iter().filter(is_unknown).take(MAX_FINDINGS) {
            diagnostics.push(match input_kind {
                ModelSource::Values => finding_for_values(*keys, **version, entry),
                ModelSource::Manifests => finding_for_manifests(*keys, **version, entry, config),
            });
        }
    }
}

/// Returns the finding for an unknown key, without a help text. If `keys` is the list of another version, the finding
/// is a warning regardless of `severity`.
fn base_finding(severity: Severity, keys: KnownKeys, version: Version, entry: &ConfigEntry) -> Diagnostic {
    let (key, list_version) = (redacted_key(&entry.key, &entry.value), keys.table.version());
    let message = msg!("`{}` is not a broker config key in RocketMQ {}", key, list_version);
    if keys.exact {
        return entry.key.finding(severity, CODE, message);
    }
    entry.key.warning(CODE, message).note(msg!("no key list for {}; checked against {}", version, list_version))
}

/// Returns the finding for an unknown broker key in the values. The help suggests the intended key, or names the
/// version that added or removed the key.
fn finding_for_values(keys: KnownKeys, version: Version, entry: &ConfigEntry) -> Diagnostic {
    let finding = base_finding(Severity::Error, keys, version, entry).note("RocketMQ silently ignores unknown keys");
    if let Some(help) = sections::other_section_help(keys.table, ConfigFile::Broker, &entry.key) {
        return finding.help(help);
    }
    finding.help(match (keys.table.absence(ConfigFile::Broker, &entry.key), replacement_key(keys, &entry.key)) {
        (Some(absence), None) => {
            msg!("`{}` {}: remove it, or change `version`", entry.key.value, describe_key_absence(absence))
        }
        (_, Some(name)) => Message::suggestion(&entry.key, name),
        (None, None) => "remove the key; if a custom image reads it, move it to `broker.configUnchecked`".into(),
    })
}

/// Returns the finding for an unknown key in a mounted config file. `config` holds all entries of that file.
fn finding_for_manifests(keys: KnownKeys, version: Version, entry: &ConfigEntry, config: &[ConfigEntry]) -> Diagnostic {
    let (absence, intended) = (keys.table.absence(ConfigFile::Broker, &entry.key), replacement_key(keys, &entry.key));
    let severity = ignored_key_severity(ConfigFile::Broker, intended.or(Some(&entry.key)), entry, config);
    base_finding(severity, keys, version, entry).help(match (absence, intended) {
        (_, Some(name)) => Message::suggestion(&entry.key, name),
        (Some(Absence::Until(added_in)), None) => msg!("remove the key, or upgrade to RocketMQ {} or later", added_in),
        (_, None) => "remove the key".into(),
    })
}

/// Returns the key to use instead of `key`: its name in this RocketMQ version, or its correct spelling.
fn replacement_key(keys: KnownKeys, key: &str) -> Option<&'static str> {
    if let Some(rename) = find_rename(ConfigFile::Broker, key) {
        return [rename.old, rename.new].into_iter().find(|name| keys.table.broker_key(name).is_some());
    }
    if keys.table.absence(ConfigFile::Broker, key).is_some() || has_legacy_maped_spelling(key) {
        return None;
    }
    intended_key(keys.table, ConfigFile::Broker, key)
}

/// Returns true for a `mapedFileSize…` key, the spelling up to RocketMQ 4.4. Do not suggest the new spelling, because
/// the key would then take effect. A broker does not start if its existing files have another size.
fn has_legacy_maped_spelling(key: &str) -> bool {
    key.starts_with("mapedFileSize")
}

/// Returns a phrase such as "was removed in 5.0.0" that explains why a RocketMQ version does not read a key.
pub(crate) fn describe_key_absence(absence: Absence) -> Message {
    match absence {
        // The variants describe the absence: a key is absent until it is added, and absent since it was removed.
        Absence::Until(added_in) => msg!("was added in {}", added_in),
        Absence::Since(removed_in) => msg!("was removed in {}", removed_in),
    }
}

/// Reports an unknown or renamed key in a config file that `check_model` does not cover. For a known key, the
/// `broker-value-type` rule checks the value.
fn check_line(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let (file, name) = (config.file_kind(), entry.key.as_str());
    if config.is_checked_by_model || is_agent_setting(&entry.key, &entry.value) {
        return None;
    }
    // RocketMQ corrected the spelling of `mapedFileSizeCommitLog` and `mapedFileSizeConsumeQueue` in 4.5.2.
    let predates_rename = config.version.is_some_and(|version| version < MAPPED_KEY_RENAME_VERSION);
    if has_legacy_maped_spelling(name) || (predates_rename && name.starts_with("mappedFileSizeCo")) {
        return check_maped_file_size_rename(config.version, entry);
    }
    // A name server with an embedded controller has one file for both.
    let has_embedded_controller = config.get("enableControllerInNamesrv").is_some();
    let mut definition = newest_key_definition(file, name);
    if definition.is_none() && has_embedded_controller {
        definition = newest_key_definition(ConfigFile::NameServer, name)
            .or_else(|| newest_key_definition(ConfigFile::Controller, name));
    }
    let Some(key) = definition else {
        return if proxy_accepts_key_spelling(config, name) { None } else { Some(unknown_key_finding(config, entry)) };
    };
    check_renamed(config, entry)
        .or_else(|| check_key_version_support(config, entry))
        .or_else(|| broker_value_type::check_config_value(&key, &entry.value, config.version))
}

/// Checks the keys of config files that a Pod mounts but its server does not read. Users then see these findings before
/// they fix the `-c` option.
fn check_unread_files(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut checked_files = BTreeSet::new();
    for server in context.servers.iter().filter(|server| !server.component.can_read_mounted) {
        for id in &server.component.mounted {
            let has_reader = context.inventory.readers(*id).next().is_some();
            if has_reader || !checked_files.insert(*id) {
                continue;
            }
            let Some(text) = context.inventory.file(*id) else { continue };
            let file = ServerConfig {
                version: server.config.version,
                ..ServerConfig::from_file(context.sources, server.role, text)
            };
            findings.extend(file.entries.iter().filter_map(|entry| check_line(&file, entry)));
        }
    }
}

/// Reports a `mapedFileSize…` or `mappedFileSize…` key whose spelling this RocketMQ version does not read.
fn check_maped_file_size_rename(version: Option<Version>, entry: &ConfigEntry) -> Option<Diagnostic> {
    let predates_rename = version.is_some_and(|version| version < MAPPED_KEY_RENAME_VERSION);
    if predates_rename && has_legacy_maped_spelling(&entry.key) {
        return None;
    }
    let key = redacted_key(&entry.key, &entry.value);
    let message = if predates_rename {
        msg!("`{}` is ignored: it was added in RocketMQ {}", key, MAPPED_KEY_RENAME_VERSION)
    } else {
        msg!("`{}` is ignored: it was removed in RocketMQ {}", key, MAPPED_KEY_RENAME_VERSION)
    };
    Some(entry.key.warning(CODE, message).help(REMOVE_KEY_HELP))
}

/// Returns true if a proxy accepts `key` as a variant spelling. Up to 5.3.3, proxies ignore case, `_` and `-` in keys.
fn proxy_accepts_key_spelling(config: &ServerConfig, key: &str) -> bool {
    let is_lenient_proxy =
        config.role == Role::Proxy && config.version.is_none_or(|version| version < Version::new(5, 4, 0));
    let table = config.version.and_then(|version| keys::for_version(version).table()).or_else(|| Table::all().last());
    is_lenient_proxy
        && !key.contains('.')
        && table.is_some_and(|table| table.keys(ConfigFile::Proxy).any(|known| is_same_key(known.name, key)))
}

/// Reports a key that has another name in this RocketMQ version. An unknown version is treated as the latest.
fn check_renamed(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let key = entry.key.as_str();
    let rename = keys::find_rename(config.file_kind(), &entry.key)?;
    let uses_new_name = config.version.is_none_or(|version| version >= rename.since);
    let (ignored_name, valid_name) = if uses_new_name { (rename.old, rename.new) } else { (rename.new, rename.old) };
    if key != ignored_name {
        return None;
    }
    let message = if uses_new_name {
        msg!("`{}` is ignored: RocketMQ {} renamed it to `{}`", key, rename.since, rename.new)
    } else {
        msg!("`{}` is ignored: before RocketMQ {}, the key is named `{}`", key, rename.since, rename.old)
    };
    let help = if config.get(valid_name).is_some() { REMOVE_KEY_HELP.into() } else { msg!("use `{}`", valid_name) };
    Some(entry.key.warning(CODE, message).help(help))
}

/// Reports a key that this RocketMQ version does not read, because it was added later, removed, or has the wrong case.
fn check_key_version_support(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let (file, key) = (config.file_kind(), entry.key.as_str());
    let version = config.version?;
    let oldest_table_of_major = || Table::all().find(|table| table.version().major == version.major);
    let table = keys::for_version(version).table().or_else(oldest_table_of_major)?;
    if table.key(file, key).is_some() || proxy_accepts_key_spelling(config, key) {
        return None;
    }
    // `versions-apart` reports a server that does not exist in this version.
    let server_exists = table.keys(file).next().is_some();
    if !server_exists {
        return None;
    }
    if let Some(exact) = table.keys(file).find(|known| known.name.eq_ignore_ascii_case(key)) {
        return Some(wrong_case_finding(config, entry, exact.name));
    }
    let (message, help) = match table.absence(file, key)? {
        // Key lists exist only for some versions, so the key may predate the first list that contains it.
        Absence::Until(added_in) if added_in.major == version.major && table.version() != version => return None,
        Absence::Until(added_in) => (
            msg!("`{}` is ignored: it was added in RocketMQ {}", key, added_in),
            msg!("remove the key, or upgrade to RocketMQ {} or later", added_in),
        ),
        Absence::Since(removed_in) => {
            let acl_help = "use ACL 2.0: set `authenticationEnabled`, `authorizationEnabled` and their providers";
            let help = if key == "enableACL" && config.is_on(key) { acl_help } else { REMOVE_KEY_HELP };
            (msg!("`{}` is ignored: it was removed in RocketMQ {}", key, removed_in), help.into())
        }
    };
    Some(entry.key.warning(CODE, message).help(help))
}

fn wrong_case_finding(config: &ServerConfig, entry: &ConfigEntry, correct_key: &str) -> Diagnostic {
    let severity = ignored_key_severity(config.file_kind(), Some(correct_key), entry, config);
    let message = msg!("`{}` is ignored: keys are case-sensitive", entry.key.value);
    entry.key.finding(severity, CODE, message).help(msg!("use `{}`", correct_key))
}

/// Reports a key that no version reads from this file: it has the wrong case, belongs in another component's file, or
/// does not exist.
fn unknown_key_finding(config: &ServerConfig, entry: &ConfigEntry) -> Diagnostic {
    let (file, key) = (config.file_kind(), entry.key.as_str());
    let intended = Table::all().last().and_then(|table| intended_key(table, file, key));
    if let Some(name) = intended.filter(|name| name.eq_ignore_ascii_case(key)) {
        return wrong_case_finding(config, entry, name);
    }
    let file_with_key = CONFIG_FILES.iter().find(|(other_file, _)| newest_key_definition(*other_file, key).is_some());
    if let Some((other_file, reader)) = file_with_key {
        // Name servers and controllers often get a copy of the broker's config file.
        let is_copy = *other_file == ConfigFile::Broker && matches!(config.role, Role::NameServer | Role::Controller);
        let intended_in_other_file = if is_copy { None } else { Some(key) };
        let severity = ignored_key_severity(*other_file, intended_in_other_file, entry, config);
        let message = msg!("`{}` is ignored here: only {} reads it", key, reader.noun_phrase());
        return entry.key.finding(severity, CODE, message).help("move it to that component's config file");
    }
    let redacted = redacted_key(key, &entry.value);
    let message = if key_prefix(key) == key {
        msg!("`{}` is ignored: RocketMQ 4.9 and later have no such key", redacted)
    } else {
        msg!("`{}` is ignored: the key contains an invalid character", redacted)
    };
    let finding = entry.key.finding(ignored_key_severity(file, intended, entry, config), CODE, message);
    finding.help(intended.map_or_else(|| REMOVE_KEY_HELP.into(), |name| Message::suggestion(&redacted, name)))
}
