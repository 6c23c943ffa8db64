//! `config-keys`: removes config keys that the RocketMQ version ignores, and corrects values that it misreads.
//!
//! A correction either writes the value that RocketMQ already uses, or removes whitespace that made a value unreadable.
//! The pass never changes the store path, name or address that is in effect.

use super::{Context, Effect, Pass, Steps, Trigger};
use crate::cluster::Role;
use crate::cluster::agent::is_agent_setting;
use crate::diagnostic::{Message, msg, nearest};
use crate::discovery::{Config, DiscoveredComponent, FileId, Image, Inventory, ObjectPath};
use crate::k8s::documents::Object;
use crate::lint;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{
    self, ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, ValueProblem, check_value,
};
use crate::rocketmq::properties;
use crate::yaml::{FieldPath, Node, Value};

pub(super) const PASS: Pass = Pass { name: "config-keys", trigger: Trigger::Hardening, run: correct_config_map };

/// The keys for a broker's identity, store and addresses. A correction must not change their effective values.
const IDENTITY_KEYS: [&str; 20] = [
    "brokerClusterName",
    "brokerIP1",
    "brokerIP2",
    "brokerId",
    "brokerName",
    "brokerRole",
    "controllerAddr",
    "dLegerGroup",
    "dLegerPeers",
    "dLegerSelfId",
    "enableControllerMode",
    "enableDLegerCommitLog",
    "haListenPort",
    "listenPort",
    "namesrvAddr",
    "storePathCommitLog",
    "storePathDLedgerCommitLog",
    "storePathRootDir",
    "storePathEpochFile",
    "storePathBrokerIdentity",
];

/// The keys that control message retention.
const RETENTION_KEYS: [&str; 3] = ["deleteWhen", "diskMaxUsedSpaceRatio", "fileReservedTime"];

/// Corrects each config file in a ConfigMap that a known RocketMQ server reads. Ignores other objects.
fn correct_config_map(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let object_path = ObjectPath { document: context.document, path: object.path.clone() };
    let inventory = context.inventory;
    let Some((map_index, config_map)) = inventory.config_map_at(&object_path) else { return };
    let is_immutable = object.node.get("immutable").is_some_and(|flag| flag.value == Value::Bool(true));
    for entry in 0..config_map.entries.len() {
        let file = FileId { map: map_index, entry };
        let Some(key) = inventory.file(file).map(|file| file.key.clone()) else { continue };
        let path = FieldPath::from(["data"]).key(key.as_str());
        let Some(text) = object.node.at(&path).and_then(Node::as_str) else { continue };
        match identify_reader(inventory, file) {
            // The file is not a RocketMQ server config, so there is nothing to correct or report.
            FileReader::NoServer => {}
            FileReader::Unknown(reason) => steps.skip(msg!("`{}` is unchanged: {}", key, reason)),
            FileReader::Known(kind, version) => {
                let Some(corrected) = correct_file(text, kind, version) else {
                    steps.skip(msg!("`{}` is unchanged: rmq has no config key list for RocketMQ {}", key, version));
                    continue;
                };
                for (line, reason) in corrected.skipped.iter().rev() {
                    steps.skip(msg!("`{}`, line {}: {}", key, line, reason));
                }
                if corrected.text != text {
                    let effect = if is_immutable { Effect::Immutable } else { corrected.effect };
                    let reason = corrected.describe_corrections();
                    steps.set_because(path, corrected.text, effect, reason);
                }
            }
        }
    }
}

/// Which RocketMQ server reads a config file. This selects the key table that the file is checked against.
enum FileReader {
    /// No known RocketMQ server reads the file.
    NoServer,
    /// A server may read the file, but the file cannot be corrected safely. The message gives the reason.
    Unknown(Message),
    /// All servers that read the file have this config file type and this RocketMQ version.
    Known(ConfigFile, Version),
}

/// Determines which RocketMQ server and version reads a config file.
fn identify_reader(inventory: &Inventory, file: FileId) -> FileReader {
    let mut readers = inventory.readers(file);
    let Some(first) = readers.next() else { return classify_file_without_reader(inventory, file) };
    let kind = match first.role {
        Role::Broker => ConfigFile::Broker,
        Role::NameServer => ConfigFile::NameServer,
        Role::Controller => ConfigFile::Controller,
        Role::Proxy => return FileReader::Unknown("rmq does not edit embedded JSON".into()),
        Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => return FileReader::NoServer,
    };
    let version = match official_version(first) {
        Ok(version) => version,
        Err(reason) => return FileReader::Unknown(reason),
    };
    if readers.any(|other| other.role != first.role || official_version(other) != Ok(version)) {
        return FileReader::Unknown("several components or RocketMQ versions read the file".into());
    }
    FileReader::Known(kind, version)
}

/// Classifies a file that has no known reader. Returns `Unknown` if a component with an unknown config mounts the file.
/// That component's start script may generate the real config from the file.
fn classify_file_without_reader(inventory: &Inventory, file: FileId) -> FileReader {
    match inventory.first_mounting_component(file).map(|component| (component.role, &component.config)) {
        Some((role, Config::Unknown(reason))) => {
            FileReader::Unknown(msg!("{} may read a different config file: {}", role.noun_phrase(), reason))
        }
        _ => FileReader::NoServer,
    }
}

/// Returns the RocketMQ version from the tag of the component's image.
/// Fails for an unofficial image, which may read additional keys.
fn official_version(component: &DiscoveredComponent) -> Result<Version, Message> {
    let image = component.image().ok_or("its container has no image")?;
    if !image.is_official() {
        return Err(msg!("`{}` is not an official image and may read other keys", image.reference));
    }
    Image::version(image).ok_or_else(|| msg!("the tag of `{}` contains no version", image.reference))
}

/// A corrected config file.
struct CorrectedFile {
    text: String,
    /// The line number and reason of each correction, last line first.
    corrections: Vec<(usize, Message)>,
    /// The line number and reason of each wrong entry that is kept, last line first.
    skipped: Vec<(usize, Message)>,
    effect: Effect,
}

impl CorrectedFile {
    /// Returns the corrections in line order, as `line N: reason, line M: reason`.
    fn describe_corrections(&self) -> Message {
        // The corrections are stored from the last line to the first.
        let mut corrections = self.corrections.iter().rev();
        let first = corrections.next().map_or_default(|(line, reason)| msg!("line {}: {}", line, reason));
        corrections.fold(first, |all, (line, reason)| msg!("{}, line {}: {}", all, line, reason))
    }
}

/// The action for one config entry.
enum EntryAction {
    /// The entry is valid.
    Keep,
    /// Remove the entry, for this reason.
    Remove(Message),
    /// Replace the value with this one, for this reason and with this effect.
    Replace(String, Message, Effect),
    /// The entry is wrong but is kept, for this reason.
    Skip(Message),
}

/// Corrects a config file. Returns `None` if `rmq` has no key table for this RocketMQ version.
fn correct_file(text: &str, kind: ConfigFile, version: Version) -> Option<CorrectedFile> {
    let mut out =
        CorrectedFile { text: text.to_owned(), corrections: Vec::new(), skipped: Vec::new(), effect: Effect::None };
    let matched = keys::for_version(version);
    let table = matched.table()?;
    let is_exact_version = matches!(matched, TableMatch::Exact(_));
    // Edit from the last entry to the first, so that the offsets of earlier entries stay valid.
    for entry in properties::read(text).iter().rev() {
        let action = choose_action(table, kind, is_exact_version, version, &entry.key, &entry.value);
        match action {
            EntryAction::Keep => {}
            EntryAction::Skip(reason) => out.skipped.push((entry.line, reason)),
            EntryAction::Remove(reason) => {
                out.text.replace_range(entry.lines.clone(), "");
                out.corrections.push((entry.line, reason));
            }
            EntryAction::Replace(value, reason, effect) => {
                let value_range = entry.written.clone();
                out.text.replace_range(value_range, &value);
                out.corrections.push((entry.line, reason));
                out.effect = out.effect.max(effect);
            }
        }
    }
    Some(out)
}

/// Decides what to do with the entry `name=value`.
///
/// `is_exact_version` is true if `table` belongs to `version` itself. An unknown key is removed only in that case.
fn choose_action(
    table: Table,
    kind: ConfigFile,
    is_exact_version: bool,
    version: Version,
    name: &str,
    value: &str,
) -> EntryAction {
    if is_agent_setting(name, value) {
        return EntryAction::Keep;
    }
    let excerpt: String = lint::redacted_key(name, value).chars().take(80).collect();
    let Some(key) = table.key(kind, name) else {
        if !is_exact_version {
            return EntryAction::Skip(msg!("rmq does not know whether RocketMQ {} reads `{}`", version, excerpt));
        }
        return EntryAction::Remove(removal_reason(table, kind, version, &excerpt));
    };
    match check_value(&key, value) {
        Ok(()) => EntryAction::Keep,
        Err(problem) => correct_value(&key, value, version, problem),
    }
}

/// Explains the removal of the key `name`, which `version` does not read. Suggests a similar key if there is one.
fn removal_reason(table: Table, kind: ConfigFile, version: Version, name: &str) -> Message {
    let candidates: Vec<&str> = table.keys(kind).map(|key| key.name).collect();
    let reason = match table.absence(kind, name) {
        Some(absence) => msg!("`{}` {}", name, lint::describe_key_absence(absence)),
        None => msg!("RocketMQ {} does not read `{}`", version, name),
    };
    match nearest(name, candidates) {
        Some(suggestion) => msg!("{}, so it is removed (did you mean `{}`?)", reason, suggestion),
        None => msg!("{}, so it is removed", reason),
    }
}

/// Decides what to do with a value that has `problem`. Only letter case, a misspelt `false` and surrounding whitespace
/// are corrected; other problems are reported.
fn correct_value(key: &Key, value: &str, version: Version, problem: ValueProblem) -> EntryAction {
    let name = key.name;
    match problem {
        ValueProblem::BoolCase(flag) => {
            EntryAction::Replace(flag.to_string(), msg!("lowercased the value of `{}`", name), Effect::None)
        }
        ValueProblem::NotBool if nearest(value, ["true", "false"]) == Some("false") => {
            let reason = msg!("set `{}` to false, the value already in effect", name);
            EntryAction::Replace("false".to_owned(), reason, Effect::None)
        }
        ValueProblem::OuterBlanks => trim_whitespace(key, value.trim(), version),
        ValueProblem::ControlCharacter('\t') if value.trim() != value => trim_whitespace(key, value.trim(), version),
        _ => EntryAction::Skip(msg!("`{}` has an invalid value: {}", name, lint::describe_expected_value(problem))),
    }
}

/// Decides what to do with a value that is surrounded by whitespace. `trimmed` is the value without it.
///
/// Before 5.2.0, RocketMQ keeps the whitespace in a string value. In every version, it ignores a number or a boolean
/// with whitespace.
fn trim_whitespace(key: &Key, trimmed: &str, version: Version) -> EntryAction {
    let name = key.name;
    let is_text = matches!(key.kind, KeyType::String);
    if key.is_string_or_enum() && version.trims_text_values() {
        return EntryAction::Replace(
            trimmed.to_owned(),
            msg!("removed trailing whitespace from `{}`", name),
            Effect::None,
        );
    }
    let is_store_path = is_text && name.starts_with("storePath");
    if IDENTITY_KEYS.contains(&name) || is_store_path {
        let current_state =
            if is_text { "it is currently part of the value" } else { "it currently makes RocketMQ ignore the value" };
        return EntryAction::Skip(msg!(
            "whitespace in `{}` is kept: {}, and other components depend on the effective value",
            name,
            current_state
        ));
    }
    if check_value(key, trimmed).is_err() {
        return EntryAction::Skip(msg!("the value of `{}` is invalid even without its whitespace", name));
    }
    if RETENTION_KEYS.contains(&name) && !keeps_retention(key, trimmed) {
        return EntryAction::Skip(msg!(
            "whitespace in `{}` is kept: removing it would activate the value and delete messages that are now \
             retained",
            name
        ));
    }
    let reason = msg!("`{}` now takes effect: whitespace made RocketMQ ignore it", name);
    EntryAction::Replace(trimmed.to_owned(), reason, Effect::RollingRestart)
}

/// Returns true if `value` retains messages at least as long as the key's default does.
/// The default is currently in effect, because whitespace made the configured value unparsable.
fn keeps_retention(key: &Key, value: &str) -> bool {
    if matches!(key.kind, KeyType::String) {
        return false;
    }
    let DefaultValue::Value(default) = key.default else { return false };
    match (value.parse::<u64>(), default.parse::<u64>()) {
        (Ok(configured), Ok(default)) => configured >= default,
        _ => false,
    }
}
