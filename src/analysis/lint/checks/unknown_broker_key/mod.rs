//! A key that the chosen RocketMQ version does not read: it ignores unknown keys in silence.
//!
//! Sources:
//! - RocketMQ 4.9.3, `common/.../MixAll.java`, lines 317-355: a key counts only when a setter of that name exists.

use super::{Check, ignored_severity, meant_key, shown_key};
use crate::cluster::model::{Model, Road};
use crate::cluster::{ConfigEntry, KnownKeys};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, Severity, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{Absence, ConfigFile, rename};

pub(super) const CHECK: Check = Check::of_model(302, "unknown-broker-key", run);

/// At most this many keys are reported: looking for a similar key compares each with all known ones.
const FINDING_LIMIT: usize = 1000;

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(keys), Ok(version), Ok(config)) = (&brokers.keys, &brokers.version, &brokers.config) else { continue };
        // `rmq` itself writes the derived ones, as the version wants them.
        let is_ours = |key: &str| model.road == Road::Values && crate::values::is_derived_key(key);
        // 5.3.2 reads this key, but is checked against the key list of 5.3.0.
        let is_newer = |key: &str| key == "timerEnableRetryUntilSuccess" && version.can_retry_timer_messages();
        let is_known = |key: &str| is_ours(key) || is_newer(key) || keys.table.broker_key(key).is_some();
        let is_unknown = |entry: &&ConfigEntry| !is_known(&entry.key);
        for entry in config.iter().filter(is_unknown).take(FINDING_LIMIT) {
            diagnostics.push(match model.road {
                Road::Values => in_values(*keys, **version, entry),
                Road::Manifests => in_manifests(*keys, **version, entry, config),
            });
        }
    }
}

fn finding(severity: Severity, keys: KnownKeys, version: Version, entry: &ConfigEntry) -> Diagnostic {
    let (key, table) = (shown_key(&entry.key, &entry.value), keys.table.version());
    let message = say!("`{}` is no broker key of RocketMQ {}", key, table);
    if keys.exact {
        return entry.key.finding(severity, CHECK.code, message);
    }
    entry.key.warning(CHECK.code, message).note(say!("no key list for {}; checked against {}", version, table))
}

fn in_values(keys: KnownKeys, version: Version, entry: &ConfigEntry) -> Diagnostic {
    let finding = finding(Severity::Error, keys, version, entry)
        .note("RocketMQ ignores keys that it does not know, without a word in its log");
    finding.help(match (keys.table.absence(ConfigFile::Broker, &entry.key), meant(keys, &entry.key)) {
        (Some(absence), None) => say!("`{}` {}: take it out, or change `version`", entry.key.value, absent(absence)),
        (_, Some(name)) => Sentence::suggestion(name),
        (None, None) => "take it out; a key of a custom image goes into `broker.configUnchecked`".into(),
    })
}

fn in_manifests(keys: KnownKeys, version: Version, entry: &ConfigEntry, config: &[ConfigEntry]) -> Diagnostic {
    let (absence, meant) = (keys.table.absence(ConfigFile::Broker, &entry.key), meant(keys, &entry.key));
    let severity = ignored_severity(ConfigFile::Broker, meant.or(Some(&entry.key)), entry, config);
    finding(severity, keys, version, entry).help(match (absence, meant) {
        (_, Some(name)) => Sentence::suggestion(name),
        (Some(Absence::Until(first)), None) => say!("remove the key, or upgrade to RocketMQ {} or later", first),
        (_, None) => "remove the key".into(),
    })
}

/// Returns the key to write instead: the name that this version has for it, or the correct spelling.
fn meant(keys: KnownKeys, key: &str) -> Option<&'static str> {
    if let Some(rename) = rename(ConfigFile::Broker, key) {
        return [rename.old, rename.new].into_iter().find(|name| keys.table.broker_key(name).is_some());
    }
    if keys.table.absence(ConfigFile::Broker, key).is_some() || is_better_ignored(key) {
        return None;
    }
    meant_key(keys.table, ConfigFile::Broker, key)
}

/// Up to 4.4 `mapped` was `maped`. Under its new name such a line would count again, and a broker whose files have another
/// size does not start.
pub(crate) fn is_better_ignored(key: &str) -> bool {
    key.starts_with("mapedFileSize")
}

/// Returns why a version does not read a key, as a clause without its subject.
pub(crate) fn absent(absence: Absence) -> Sentence {
    match absence {
        Absence::Until(version) => say!("exists from {} on", version),
        Absence::Since(version) => say!("is gone since {}", version),
    }
}
