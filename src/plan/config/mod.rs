//! Compares the config files that servers read, key by key.

mod acl;
mod addresses;
mod keys;
mod raft;
mod tuning;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::comparison::{ObjectPair, ObjectVersion};
use super::diff::{Change, format_change};
use super::topics::transient;
use super::transition::Transition;
use super::verdict::{NOT_ASSESSED, Verdict, harmful, reported_elsewhere_if, unknown};
use super::workload::Context;
use super::{Severity, access, agent};
use crate::access::AclFile;
use crate::cluster::Role;
use crate::cluster::agent::GUARD_MARKER;
use crate::cluster::retention::RESERVED_HOURS_KEY;
use crate::diagnostic::msg;
use crate::diagnostic::redact::MASK;
use crate::discovery::volume::Volume;
use crate::discovery::{Config, ConfigText, DiscoveredComponent, FileId, Image};
use crate::rocketmq::keys::{ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, check_value, for_version};
pub(super) use addresses::assess_name_server_list;
pub(super) use keys::PERM_WRITE;

/// The reason for a key that is added or removed, but keeps its effective value.
pub(super) const SAME_VALUE: &str = "the value is RocketMQ's default";

/// The string-valued config keys that cannot hold a password, so the plan may print their values.
const NON_SECRET_STRING_KEYS: [&str; 9] = [
    "authorizationProvider",
    "brokerClusterName",
    "brokerIP1",
    "brokerIP2",
    "brokerName",
    "deleteWhen",
    "messageDelayLevel",
    "storePathRootDir",
    "storeType",
];

/// The old and the new config file of the server in one Pod. `None` means that the server uses RocketMQ's defaults.
pub(super) struct FilePair<'a> {
    /// The server that reads the file, as `[old, new]`.
    components: [&'a DiscoveredComponent; 2],
    files: [Option<&'a ConfigText>; 2],
}

/// A key whose effective value changes.
struct ChangedSetting<'a> {
    key: &'a str,
    /// The old and new value; `None` if the key is unset and its default is not a constant.
    values: [Option<String>; 2],
}

/// Pairs the old and new config files of a workload's servers. Returns `None` if at least one file is unknown.
/// Also records the compared files and the renamed ConfigMaps in `transition`.
pub(super) fn file_pairs<'a>(pair: &ObjectPair<'a>, transition: &mut Transition<'_>) -> Option<Vec<FilePair<'a>>> {
    record_renamed_config_maps(pair, transition);
    let [old_workload, new_workload] = pair.workloads()?;
    let (mut pairs, mut compared) = (Vec::new(), Vec::new());
    for new in pair.new.components().filter(|component| file_kind(component.role).is_some()) {
        let old = pair.old.component(new.role)?;
        if has_unknown_file(old) || has_unknown_file(new) {
            return None;
        }
        let [old_files, new_files] = [old, new].map(DiscoveredComponent::config_files_or_templates);
        // A workload has either one config file for all Pods, or one file per Pod in ordinal order.
        let file_count = if old_files.len() > 1 && new_files.len() > 1 {
            old_files.len().min(new_files.len())
        } else {
            old_files.len().max(new_files.len()).max(1)
        };
        let pod_count = usize::try_from(old_workload.pods().min(new_workload.pods())).unwrap_or(usize::MAX);
        let are_files_by_ordinal = [old, new].iter().all(|component| !matches!(component.config, Config::Unknown(_)))
            || pair.is_rendered_by_rmq();
        if !are_files_by_ordinal && old_files.len() != new_files.len() {
            return None;
        }
        // Skip the files of Pods that exist on only one side.
        let pair_count = if are_files_by_ordinal { file_count.min(pod_count.max(1)) } else { file_count };
        for index in 0..pair_count {
            let file = |resource: &ObjectVersion<'a>, ids: &[FileId]| {
                resource.side.inventory.file(*ids.get(index).or(ids.first())?)
            };
            pairs.push(FilePair {
                components: [old, new],
                files: [file(&pair.old, old_files), file(&pair.new, new_files)],
            });
        }
        compared.push([old_files, new_files]);
    }
    for [old_files, new_files] in compared {
        transition.handled_old_files.extend(old_files);
        transition.compared_new_files.extend(new_files);
    }
    Some(pairs)
}

/// Returns true if the server reads a config file, but the input has neither that file nor a template for it.
fn has_unknown_file(component: &DiscoveredComponent) -> bool {
    component.config != Config::None && component.config_files_or_templates().is_empty()
}

/// Returns the names of the old and new ConfigMap of each volume.
fn mounted_config_map_names<'a>(pair: &ObjectPair<'a>) -> Vec<[&'a str; 2]> {
    let Some([old, new]) = pair.workloads() else { return Vec::new() };
    let mut old_volumes: BTreeMap<&str, &Volume> = BTreeMap::new();
    old_volumes.extend(old.volumes.iter().map(|volume| (volume.name.as_str(), volume)));
    let mut names = Vec::new();
    for new_volume in &new.volumes {
        let Some(old_volume) = old_volumes.get(new_volume.name.as_str()) else { continue };
        for (old_map, new_map) in old_volume.config_maps().iter().zip(new_volume.config_maps()) {
            names.push([old_map.name.as_str(), new_map.name.as_str()]);
        }
    }
    names
}

/// Records in `transition` each ConfigMap that replaces a differently named one in a volume of the workload.
fn record_renamed_config_maps(pair: &ObjectPair<'_>, transition: &mut Transition<'_>) {
    let Some([old_workload, new_workload]) = pair.workloads() else { return };
    for [old_name, new_name] in mounted_config_map_names(pair) {
        if old_name != new_name
            && let Some(old_map) = pair.old.side.inventory.config_map(old_workload, old_name)
            && let Some(new_map) = pair.new.side.inventory.config_map(new_workload, new_name)
        {
            transition.renamed_config_maps.insert(new_map.place.document, old_map.place.document);
        }
    }
}

/// Returns true if the old Pods would read the new config files, because the ConfigMaps keep their names.
pub(super) fn is_updated_in_place(pair: &ObjectPair<'_>) -> bool {
    mounted_config_map_names(pair).iter().all(|[old, new]| old == new)
}

fn file_kind(role: Role) -> Option<ConfigFile> {
    match role {
        Role::Broker => Some(ConfigFile::Broker),
        Role::NameServer => Some(ConfigFile::NameServer),
        Role::Controller => Some(ConfigFile::Controller),
        Role::Proxy => Some(ConfigFile::Proxy),
        Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => None,
    }
}

/// Returns the verdict on every key that differs between the old and new files.
pub(super) fn assess_settings(context: &Context<'_>, pairs: &[FilePair<'_>]) -> Vec<(String, Verdict)> {
    let (mut verdicts, mut assessed_changes) = (Vec::new(), BTreeSet::new());
    for FilePair { components, files } in pairs {
        let [old, new] = files.map(|file| file.map(|file| &file.text.value));
        if old == new {
            continue;
        }
        let changed_keys = changed_settings(*files);
        // Nested JSON values and malformed JSON cannot be compared key by key, so the file is reported as a whole.
        let [old_json, new_json] = [old, new].map(|text| {
            text.filter(|text| text.trim_start().starts_with('{')).map(|text| serde_json::from_str::<Value>(text).ok())
        });
        let has_malformed_json = [&old_json, &new_json].contains(&&Some(None));
        if has_malformed_json || (changed_keys.is_empty() && old_json != new_json) {
            verdicts.push((String::new(), unknown(msg!("a config file cannot be compared key by key"))));
        }
        for (key, values) in changed_keys {
            if assessed_changes.insert(format!("{key} {values:?}")) {
                verdicts.push(assess_setting(context, *components, &key, values));
            }
        }
    }
    verdicts
}

/// Returns the `[old, new]` values of each key that differs between two files. `None` means that a file lacks the key.
fn changed_settings([old_file, new_file]: [Option<&ConfigText>; 2]) -> BTreeMap<String, [Option<String>; 2]> {
    let mut values_by_key: BTreeMap<String, [Option<String>; 2]> = BTreeMap::new();
    for (_, key, value) in old_file.map(ConfigText::lines).into_iter().flatten() {
        let [old, _] = values_by_key.entry(key).or_default();
        *old = Some(value.clone());
    }
    for (_, key, value) in new_file.map(ConfigText::lines).into_iter().flatten() {
        let [_, new] = values_by_key.entry(key).or_default();
        *new = Some(value.clone());
    }
    values_by_key.retain(|_, [old, new]| old != new);
    values_by_key
}

/// Returns a printable description of a changed config key, and its verdict. `components` is `[old, new]`.
fn assess_setting(
    context: &Context<'_>,
    components: [&DiscoveredComponent; 2],
    key: &str,
    [old, new]: [Option<String>; 2],
) -> (String, Verdict) {
    let [_, new_component] = components;
    let tables = components.map(|component| component.image().and_then(Image::version).map(for_version));
    let [old_definition, new_definition] =
        tables.map(|table| find_definition(table.and_then(TableMatch::table), new_component.role, key));
    let definition = new_definition.or(old_definition);
    let is_unset_in_new = new.is_none();
    let values = [old.or_else(|| default_value(old_definition)), new.or_else(|| default_value(new_definition))];
    let text = describe_setting_change(key, definition, &values);

    let [old_effective, new_effective] = &values;
    let is_template = components.iter().any(|component| matches!(component.config, Config::Unknown(_)));
    let has_placeholder = values.iter().flatten().any(|value| value.contains(['{', '$', '<', '%', '@']));
    let is_official = components.iter().all(|component| component.image().is_some_and(Image::is_official));
    let has_exact_tables = tables.iter().all(|table| matches!(table, Some(TableMatch::Exact(_))));
    let is_ignored = is_official && has_exact_tables && definition.is_none() && key != RESERVED_HOURS_KEY;
    let exists_in_one_version = old_definition.is_some() != new_definition.is_some();
    let verdict = if is_template && has_placeholder {
        unknown(msg!("a script sets this value"))
    } else if old_effective.is_some() && old_effective == new_effective {
        return (key.to_owned(), Verdict::Harmless(SAME_VALUE));
    } else if values.iter().flatten().all(|value| (key, value.as_str()) == GUARD_MARKER) {
        Verdict::Harmless("it only tells `rmq status` to expect the replication guard")
    } else if let Some(verdict) = transient::assess_key(context, key, &values) {
        verdict
    } else if is_ignored && is_unset_in_new {
        Verdict::Harmless("this RocketMQ version does not read the key")
    } else if is_ignored {
        harmful(Severity::Orphaned, msg!("This has no effect: this RocketMQ version does not read the key"))
    } else if exists_in_one_version && context.pair.is_rendered_by_rmq() {
        Verdict::Harmless("the key exists in only one of the two RocketMQ versions")
    } else {
        let is_invalid = definition
            .zip(new_effective.as_ref())
            .is_some_and(|(known, value)| check_value(&known, value.trim()).is_err());
        match keys::assess_key(context, new_component.role, &ChangedSetting { key, values }) {
            // `CleanCommitLogService` throws before it checks the disk usage.
            _ if is_invalid && key == "deleteWhen" => harmful(
                Severity::Outage,
                msg!("Brokers cannot use this value and may delete no messages: their disks then fill up"),
            ),
            Verdict::Harmless(_) if is_invalid => unknown(msg!("the value is not valid for this key")),
            verdict => verdict,
        }
    };
    (text, verdict)
}

/// Returns the definition of `key` in `table`. Without a table, uses the newest RocketMQ version that has the key.
fn find_definition(table: Option<Table>, role: Role, key: &str) -> Option<Key> {
    let file = file_kind(role)?;
    match table {
        Some(table) => table.key(file, key),
        None => Table::all().filter_map(|table| table.key(file, key)).last(),
    }
}

/// Returns the default of a key, if the key is known and its default is a constant.
fn default_value(definition: Option<Key>) -> Option<String> {
    let DefaultValue::Value(text) = definition?.default else { return None };
    Some(text.to_owned())
}

/// Formats the change of `key` from `[old, new]` values, omitting anything that may be a password.
fn describe_setting_change(key: &str, definition: Option<Key>, values: &[Option<String>; 2]) -> String {
    let is_printable = |value: &&str| {
        definition.is_some_and(|known| match known.kind {
            KeyType::String => NON_SECRET_STRING_KEYS.contains(&key),
            _ => check_value(&known, value).is_ok(),
        })
    };
    // For `format_change`, `None` is an unset key, and `Some(None)` is a value that must not be printed.
    let [old, new] = values.each_ref().map(|value| value.as_deref().map(|value| Some(value).filter(is_printable)));
    // An unknown key without a value may be the rest of a line-wrapped password, so its name is masked.
    let has_value = values.iter().flatten().any(|value| !value.trim_matches('=').is_empty());
    let printable_key = if has_value || definition.is_some() { key } else { MASK };
    format_change(printable_key, old, new)
}

/// Assesses the changed file `name` in a ConfigMap. Returns a description and a verdict for each change: one per user
/// for an ACL file, and otherwise one for the whole file.
pub(super) fn assess_file(
    pair: &ObjectPair<'_>,
    name: &str,
    change: &Change<'_>,
    transition: &Transition<'_>,
) -> Vec<(String, Verdict)> {
    if let Some(verdict) = agent::assess_script(pair, name).or_else(|| transient::assess_file(pair, name, change)) {
        return vec![(change.text(), verdict)];
    }
    let verdict = match (find_file(&pair.old, name), find_file(&pair.new, name)) {
        (_, Some(new_file))
            if transition.compared_new_files.contains(&new_file)
                || has_only_unpaired_readers(&pair.new, &pair.old, new_file) =>
        {
            Verdict::Covered
        }
        (Some(removed_file), None) => reported_elsewhere_if(
            transition.handled_old_files.contains(&removed_file)
                || has_only_unpaired_readers(&pair.old, &pair.new, removed_file)
                || is_toggled_acl_file(pair, name),
        ),
        _ => return assess_file_by_type(pair, name, change),
    };
    vec![(change.text(), verdict)]
}

/// Assesses a file that no workload's assessment covers: a logging config, a coordinator script or an ACL file.
fn assess_file_by_type(pair: &ObjectPair<'_>, name: &str, change: &Change<'_>) -> Vec<(String, Verdict)> {
    let verdict = if name.contains("logback") && !change.is_removal() {
        Verdict::Harmless("it only configures logging")
    } else if is_toggled_acl_file(pair, name) || access::users::covers_file(pair, name, change) {
        Verdict::Covered
    } else if pair.is_rendered_by_rmq()
        && name == "users.yml"
        && change.is_addition()
        && !pair.comparison.enforces_acl()
    {
        Verdict::Harmless("the brokers do not enforce ACL yet")
    } else if let Some(old_acl) = change.old.as_str().and_then(AclFile::parse)
        && let Some(new_acl) = change.new.as_str().and_then(AclFile::parse)
    {
        return acl::assess_user_changes(pair, &old_acl, &new_acl);
    } else {
        NOT_ASSESSED
    };
    vec![(change.text(), verdict)]
}

/// Returns the ID of the file `name` in a ConfigMap, if discovery recorded that file.
fn find_file(resource: &ObjectVersion<'_>, name: &str) -> Option<FileId> {
    let (map, config_map) = resource.side.inventory.config_map_at(&resource.object.place)?;
    let entry = config_map.entries.iter().position(|entry| entry.key == name)?;
    Some(FileId { map, entry })
}

/// Returns true if workloads read `file`, and none of them exists on the side of `other`. Those workloads are added or
/// removed, so their own assessment covers the file.
fn has_only_unpaired_readers(resource: &ObjectVersion<'_>, other: &ObjectVersion<'_>, file: FileId) -> bool {
    let inventory = &resource.side.inventory;
    let mut readers = inventory.readers(file).filter_map(|component| inventory.workload(component)).peekable();
    readers.peek().is_some() && readers.all(|reader| other.side.find_matching_object(&reader.identity).is_none())
}

/// Returns true if `name` is `rmq`'s ACL file, `users.yml`, and the change switches ACL on or off.
/// `rmq` adds or removes the file with that switch.
fn is_toggled_acl_file(pair: &ObjectPair<'_>, name: &str) -> bool {
    pair.is_rendered_by_rmq() && name == "users.yml" && pair.comparison.changed_acl_requirement().is_some()
}
