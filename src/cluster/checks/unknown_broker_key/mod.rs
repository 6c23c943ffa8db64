//! A key that the chosen RocketMQ version does not read: it ignores unknown keys in silence.
//!
//! Sources:
//! - RocketMQ 4.9.3, `common/.../MixAll.java`, lines 317-355: a key counts only when a setter of that name exists.

use super::Check;
use crate::cluster::model::{Model, Road};
use crate::cluster::{ConfigEntry, KnownKeys};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, Severity, nearest, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{Absence, ConfigFile};

pub(super) const CHECK: Check = Check::of_model(302, "unknown-broker-key", run);

/// At most this many keys are reported: looking for a similar key compares each with all known ones.
const FINDING_LIMIT: usize = 1000;

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(keys), Ok(version), Ok(config)) = (&brokers.keys, &brokers.version, &brokers.config) else { continue };
        // `rmq` itself writes the derived ones, as the version wants them.
        let is_ours = |key: &str| model.road == Road::Values && super::is_derived(key);
        let is_unknown = |entry: &&ConfigEntry| !is_ours(&entry.key) && keys.table.broker_key(&entry.key).is_none();
        for entry in config.iter().filter(is_unknown).take(FINDING_LIMIT) {
            diagnostics.push(finding(model.road, *keys, **version, entry));
        }
    }
}

fn finding(road: Road, keys: KnownKeys, version: Version, entry: &ConfigEntry) -> Diagnostic {
    let severity = if keys.exact { Severity::Error } else { Severity::Warning };
    let (key, table) = (entry.key.escape_debug(), keys.table.version());
    let finding = entry
        .key
        .finding(severity, CHECK.code, say!("`{}` is no broker key of RocketMQ {}", key, table))
        .note("RocketMQ ignores keys that it does not know, without a word in its log");
    let finding = if keys.exact {
        finding
    } else {
        finding.note(say!("its keys stand in for those of {}, which are not known", version))
    };
    let names = keys.table.broker_keys().map(|known| known.name);
    match (keys.table.absence(ConfigFile::Broker, &entry.key), nearest(&entry.key, names)) {
        (Some(absence), _) => finding.help(say!("`{}` {}: take it out, or change `version`", key, absent(absence))),
        (None, Some(name)) if !is_better_ignored(&entry.key) => finding.help(say!("did you mean `{}`?", name)),
        (None, _) => finding.help(
            road.sentence("take it out; a key of a custom image goes into `broker.configUnchecked`", "take it out"),
        ),
    }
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
