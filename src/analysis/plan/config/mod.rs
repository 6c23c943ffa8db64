//! Compares the config files that servers read, key by key.

mod acl;
mod addresses;
mod keys;
mod raft;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::comparison::{ObjectPair, ObjectVersion};
use super::diff::{Change, format_change};
use super::transition::Transition;
use super::verdict::{NOT_ASSESSED, Verdict, harmful, reported_elsewhere_if, unknown};
use super::workload::Context;
use super::{Severity, agent};
use crate::analysis::discovery::volume::Volume;
use crate::analysis::discovery::{Config, ConfigText, DiscoveredComponent, FileId, Image};
use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::diagnostic::redact::MASK;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, check_value, for_version};
pub(super) use addresses::assess_name_server_list;
pub(super) use keys::PERM_WRITE;

/// The string-valued config keys that cannot hold a password, so the plan may print their values.
const NON_SECRET_STRING_KEYS: [&str; 8] = [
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
        if [old, new]
            .iter()
            .any(|component| component.config != Config::None && component.config_files_or_templates().is_empty())
        {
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
    for [old, new] in compared {
        transition.handled_old_files.extend(old);
        transition.compared_new_files.extend(new);
    }
    Some(pairs)
}

/// Returns the names of the old and new ConfigMap of each volume.
fn mounted_config_map_names<'a>(pair: &ObjectPair<'a>) -> Vec<[&'a str; 2]> {
    let Some([old, new]) = pair.workloads() else { return Vec::new() };
    let mut old_volumes: BTreeMap<&str, &Volume> = BTreeMap::new();
    old_volumes.extend(old.volumes.iter().map(|volume| (volume.name.as_str(), volume)));
    let config_map_pairs = new.volumes.iter().filter_map(|volume| {
        Some(old_volumes.get(volume.name.as_str())?.config_maps().iter().zip(volume.config_maps()))
    });
    config_map_pairs.flatten().map(|(old, new)| [old.name.as_str(), new.name.as_str()]).collect()
}

/// Records in `transition` each ConfigMap that replaces a differently named one in a volume of the workload.
fn record_renamed_config_maps(pair: &ObjectPair<'_>, transition: &mut Transition<'_>) {
    let Some([before, after]) = pair.workloads() else { return };
    for [old, new] in mounted_config_map_names(pair).into_iter().filter(|[old, new]| old != new) {
        if let (Some(old), Some(new)) =
            (pair.old.side.inventory.config_map(before, old), pair.new.side.inventory.config_map(after, new))
        {
            transition.renamed_config_maps.insert(new.place.document, old.place.document);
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
        let mut changed_keys: BTreeMap<String, [Option<String>; 2]> = BTreeMap::new();
        for (side_index, file) in files.iter().enumerate() {
            for (_, key, value) in file.map(ConfigText::lines).into_iter().flatten() {
                if let Some(slot) = changed_keys.entry(key).or_default().get_mut(side_index) {
                    *slot = Some(value.clone());
                }
            }
        }
        changed_keys.retain(|_, [old, new]| old != new);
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

/// Returns a printable description of a changed config key, and its verdict. `components` is `[old, new]`.
fn assess_setting(
    context: &Context<'_>,
    components: [&DiscoveredComponent; 2],
    key: &str,
    [old, new]: [Option<String>; 2],
) -> (String, Verdict) {
    let [_, component] = components;
    let lookup = |table: Table| table.key(file_kind(component.role)?, key);
    let tables = components.map(|component| component.image().and_then(Image::version).map(for_version));
    // Look up the key's definition in each RocketMQ version. Without a key table for a version, use any known one.
    let [old_definition, new_definition] = tables
        .map(|table| table.and_then(TableMatch::table).map_or_else(|| Table::all().filter_map(lookup).last(), lookup));
    let default =
        |key: Option<Key>| if let DefaultValue::Value(text) = key?.default { Some(text.to_owned()) } else { None };
    let is_set_in_new = new.is_some();
    let values = [old.or_else(|| default(old_definition)), new.or_else(|| default(new_definition))];
    let is_printable = |value: &&str| {
        new_definition.or(old_definition).is_some_and(|known| match known.kind {
            KeyType::String => NON_SECRET_STRING_KEYS.contains(&key),
            _ => check_value(&known, value).is_ok(),
        })
    };
    // For `format_change`, `None` is an unset key, and `Some(None)` is a value that must not be printed.
    let [old, new] = values.each_ref().map(|value| value.as_deref().map(|value| Some(value).filter(is_printable)));
    // An unknown key without a value may be the rest of a line-wrapped password, so its name is masked.
    let has_value = values.iter().flatten().any(|value| !value.trim_matches('=').is_empty());
    let printable_key = if has_value || new_definition.or(old_definition).is_some() { key } else { MASK };
    let text = format_change(printable_key, old, new);
    let is_official = components.iter().all(|component| component.image().is_some_and(Image::is_official));
    let is_ignored = is_official
        && old_definition.or(new_definition).is_none()
        && tables.iter().all(|table| matches!(table, Some(TableMatch::Exact(_))));
    let [old, new] = &values;
    let is_template = components.iter().any(|component| matches!(component.config, Config::Unknown(_)));
    let verdict = match () {
        () if is_template && values.iter().flatten().any(|value| value.contains(['{', '$', '<', '%', '@'])) => {
            unknown(msg!("a script sets this value"))
        }
        () if old.is_some() && old == new => Verdict::Harmless("the value is RocketMQ's default"),
        () if is_ignored && !is_set_in_new => Verdict::Harmless("this RocketMQ version does not read the key"),
        () if is_ignored => {
            harmful(Severity::Behind, msg!("This has no effect: this RocketMQ version does not read the key"))
        }
        () if context.pair.is_rendered_by_rmq()
            && (old_definition.is_none() || new_definition.is_none())
            && old_definition.or(new_definition).is_some() =>
        {
            Verdict::Harmless("the key exists in only one of the two RocketMQ versions")
        }
        () => keys::assess_key(context, component.role, &ChangedSetting { key, values }),
    };
    (text, verdict)
}

/// Assesses the changed file `name` in a ConfigMap. Returns a description and a verdict for each change: one per user
/// for an ACL file, and otherwise one for the whole file.
pub(super) fn assess_file(
    pair: &ObjectPair<'_>,
    name: &str,
    change: &Change<'_>,
    transition: &Transition<'_>,
) -> Vec<(String, Verdict)> {
    if let Some(verdict) = agent::assess_script(pair, name) {
        return vec![(change.text(), verdict)];
    }
    let [old, new] = [&pair.old, &pair.new].map(|resource| {
        let (map, config_map) = resource.side.inventory.config_map_at(&resource.object.place)?;
        Some(FileId { map, entry: config_map.entries.iter().position(|entry| entry.key == name)? })
    });
    // Returns true if every workload that reads the file is itself added or removed. The assessment of those workloads
    // then covers the file.
    let has_only_unpaired_readers = |resource: &ObjectVersion<'_>, other: &ObjectVersion<'_>, id| {
        let mut readers = resource
            .side
            .inventory
            .readers(id)
            .filter_map(|component| resource.side.inventory.workload(component))
            .peekable();
        readers.peek().is_some() && readers.all(|reader| other.side.find_matching_object(&reader.identity).is_none())
    };
    let verdict = match (old, new) {
        (_, Some(new))
            if transition.compared_new_files.contains(&new) || has_only_unpaired_readers(&pair.new, &pair.old, new) =>
        {
            Verdict::Covered
        }
        (Some(old), None) => reported_elsewhere_if(
            transition.handled_old_files.contains(&old)
                || has_only_unpaired_readers(&pair.old, &pair.new, old)
                || is_toggled_acl_file(pair, name)
                || (is_coordinator_script(pair, name) && !is_script_needed(pair, name)),
        ),
        _ if name.contains("logback") && !change.is_removal() => Verdict::Harmless("it only configures logging"),
        _ if is_toggled_acl_file(pair, name) => Verdict::Covered,
        _ if is_coordinator_script(pair, name) && change.is_addition() => {
            Verdict::Harmless("only new Pods run the script")
        }
        _ => match [change.old, change.new].map(|text| acl::parse_acl_file(text.as_str()?)) {
            [Some(old), Some(new)] => return acl::assess_user_changes(pair, &old, &new),
            _ => NOT_ASSESSED,
        },
    };
    vec![(change.text(), verdict)]
}

/// Returns true if `name` is `rmq`'s ACL file, `users.yml`, and the change switches ACL on or off.
/// `rmq` adds or removes the file with that switch.
fn is_toggled_acl_file(pair: &ObjectPair<'_>, name: &str) -> bool {
    pair.is_rendered_by_rmq() && name == "users.yml" && pair.comparison.changed_acl_requirement().is_some()
}

/// Returns true for a script of the coordinator sidecar. Only the manifests of earlier `rmq` releases have them.
fn is_coordinator_script(pair: &ObjectPair<'_>, name: &str) -> bool {
    pair.is_rendered_by_rmq() && matches!(name, "coordinator.sh" | "positions.sh")
}

/// Returns true if the new Pods that mount this ConfigMap still run the given script of the coordinator sidecar.
fn is_script_needed(pair: &ObjectPair<'_>, script: &str) -> bool {
    let side = pair.new.side;
    side.inventory.mounting(&pair.new.object.identity).any(|workload| {
        let has_coordinator =
            side.objects.get(workload.place.document).is_some_and(|object| object.json.contains("coordinator.sh"));
        let version = side.component(workload, Role::Broker).and_then(|component| component.image()?.version());
        has_coordinator && (script == "coordinator.sh" || version.is_none_or(Version::replicas_miss_consumer_offsets))
    })
}
