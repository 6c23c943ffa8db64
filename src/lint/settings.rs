//! The config that a server reads, and how much of it is known.

use std::collections::BTreeMap;
use std::ops::Deref;

use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::source::{Location, Sources};
use crate::discovery::server::has_placeholder;
use crate::discovery::volume::{Mount, Volume};
use crate::discovery::{
    Config, ConfigEntries, ConfigLocator, ConfigText, Container, DiscoveredComponent, ELECTION_KEYS, Inventory,
    Scripts, config_entries, file_entries,
};
use crate::load::kind::config_file_kind;
use crate::rocketmq::keys::{self, ConfigFile};
use crate::rocketmq::{Image, Version};

/// The maximum number of config entries to check per file. RocketMQ has fewer keys than this.
const MAX_CONFIG_ENTRIES: usize = 2000;

/// The config entries that a RocketMQ server reads, and how completely they are known.
pub(super) struct ServerConfig {
    pub(super) role: Role,
    pub(super) version: Option<Version>,
    pub(super) entries: ConfigEntries,
    pub(super) completeness: Completeness,
    /// True if the model checks already validate this config's keys, so manifest checks must not report them again.
    pub(super) is_checked_by_model: bool,
    pub(super) json_error: Option<JsonSyntaxError>,
}

/// A syntax error in a JSON config file.
#[derive(Clone, Copy)]
pub(super) struct JsonSyntaxError {
    pub(super) location: Option<Location>,
    /// True if the file ends before the JSON document is complete.
    pub(super) is_truncated: bool,
}

/// How much of a server's config is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Completeness {
    /// The entries are everything that the server reads.
    Complete,
    /// Each Pod has its own file, and the entries are the union of those files.
    PerPod,
    /// A script modifies the config at startup. Holds the text of the script and of all its inputs, or `None` if some
    /// are unknown. A key that does not occur in that text is certainly unset.
    Scripted(Option<String>),
    /// The config is unknown.
    Unknown,
}

impl ServerConfig {
    /// Reads a file that no script modifies.
    pub(super) fn from_file(sources: &Sources, role: Role, file: &ConfigText) -> Self {
        let mut entries = file_entries(sources, file);
        entries.truncate(MAX_CONFIG_ENTRIES);
        let json_error = locate_json_error(sources, file);
        Self {
            role,
            version: None,
            entries: ConfigEntries(entries),
            completeness: Completeness::Complete,
            is_checked_by_model: false,
            json_error,
        }
    }

    /// Reads the config of a discovered server, including the lines that its scripts write.
    pub(super) fn from_component(
        inventory: &Inventory,
        sources: &Sources,
        component: &DiscoveredComponent,
        scripts: &Scripts,
    ) -> Self {
        let version = component.image().and_then(Image::likely_version);
        let file_config = config_entries(inventory, sources, component).map(|ConfigEntries(entries)| entries);
        let has_key_table = version.is_some_and(|version| keys::for_version(version).table().is_some());
        let mut is_checked_by_model = component.role == Role::Broker
            && has_key_table
            && component.container.as_ref().is_some_and(Container::is_official_or_mirror);
        let (mut entries, completeness) = match (&component.config, file_config) {
            (Config::Files(files), Ok(entries)) if files.len() > 1 => (entries, Completeness::PerPod),
            (Config::Files(_) | Config::None, Ok(entries)) => (entries, Completeness::Complete),
            // The server does not read a known file directly, so derive what is certain from its scripts.
            (_, file_config) => {
                let script_entries = if component.role == Role::Broker { scripts.written(sources) } else { Vec::new() };
                is_checked_by_model &= script_entries.is_empty();
                if file_config.is_err() && script_entries.is_empty() {
                    (Vec::new(), Completeness::Unknown)
                } else {
                    let mut entries = apply_script_edits(file_config.unwrap_or_default(), script_entries, scripts);
                    entries.extend(role_from_variables(component, scripts));
                    (entries, Completeness::Scripted(key_source_text(inventory, component, scripts)))
                }
            }
        };
        entries.truncate(MAX_CONFIG_ENTRIES);
        entries.shrink_to_fit();
        let json_error = component.files().first().and_then(|id| locate_json_error(sources, inventory.file(*id)?));
        Self {
            role: component.role,
            version,
            entries: ConfigEntries(entries),
            completeness,
            is_checked_by_model,
            json_error,
        }
    }

    /// Returns true if `key` is certainly unset or empty.
    pub(super) fn lacks_key(&self, key: &str) -> bool {
        // The keys of a file with invalid JSON are unknown.
        if self.json_error.is_some() {
            return false;
        }
        match &self.completeness {
            Completeness::Complete | Completeness::PerPod => self.value(key).is_none_or(str::is_empty),
            // `inputs` is the text of the start script and of everything that it reads, or `None` if that is unknown.
            // The script cannot set a key that never occurs in this text.
            Completeness::Scripted(inputs) => inputs.as_ref().is_some_and(|text| !text.contains(&normalize_key(key))),
            Completeness::Unknown => false,
        }
    }

    /// Returns the value of `key`. Returns `default` if the key is certainly unset, and `None` if the value is unknown.
    pub(super) fn value_or<'s>(&'s self, key: &str, default: &'s str) -> Option<&'s str> {
        if self.lacks_key(key) { Some(default) } else { self.value(key) }
    }

    /// Returns true if neither controllers nor DLedger can be enabled, whatever a start script does.
    pub(super) fn has_fixed_role(&self) -> bool {
        !self.has_master_election() && ELECTION_KEYS.iter().all(|key| self.value_or(key, "false").is_some())
    }

    /// Returns true if the entries are everything that the server reads, and are the same for all its Pods.
    pub(super) fn is_complete(&self) -> bool {
        self.completeness == Completeness::Complete
    }

    pub(super) fn file_kind(&self) -> ConfigFile {
        config_file_kind(self.role)
    }
}

impl Deref for ServerConfig {
    type Target = ConfigEntries;

    fn deref(&self) -> &ConfigEntries {
        &self.entries
    }
}

/// Returns the JSON syntax error in `file`, if it has one, with the line number resolved to a source location.
fn locate_json_error(sources: &Sources, file: &ConfigText) -> Option<JsonSyntaxError> {
    let error = file.json_error()?;
    let location = ConfigLocator::new(sources, file).line(error.line);
    Some(JsonSyntaxError { location, is_truncated: error.is_truncated })
}

/// Returns the config entries that no script modifies, plus the entries that scripts write once with a literal value.
fn apply_script_edits(
    mut entries: Vec<ConfigEntry>,
    script_entries: Vec<ConfigEntry>,
    scripts: &Scripts,
) -> Vec<ConfigEntry> {
    let sed_commands: Vec<&str> = scripts.lines().filter(|line| line.contains("sed ")).collect();
    let is_edited = |entry: &ConfigEntry| {
        let value = entry.value.trim();
        // A value of one or two characters could occur in a `sed` command by coincidence.
        sed_commands.iter().any(|edit| edit.contains(entry.key.as_str()) || (value.len() > 2 && edit.contains(value)))
    };
    entries.retain(|entry| !is_edited(entry) && !scripts.mention(&[&entry.key]));
    let mut writes_by_key: BTreeMap<String, usize> = BTreeMap::new();
    for entry in &script_entries {
        *writes_by_key.entry(entry.key.value.clone()).or_default() += 1;
    }
    let is_certain = |entry: &ConfigEntry| {
        writes_by_key.get(&entry.key.value) == Some(&1) && !has_placeholder(&entry.value) && !is_edited(entry)
    };
    entries.extend(script_entries.into_iter().filter(is_certain));
    entries
}

/// Returns a `brokerRole` entry for each variable from which a script reads the role.
fn role_from_variables(component: &DiscoveredComponent, scripts: &Scripts) -> Vec<ConfigEntry> {
    let variables = component.container.iter().flat_map(|container| &container.environment.variables);
    let role_variables = variables
        .filter(|variable| normalize_key(&variable.name).ends_with("brokerrole") && scripts.mention(&[&variable.name]));
    let values = role_variables.filter_map(|variable| variable.value.clone());
    values.map(|value| ConfigEntry { key: value.with("brokerRole".to_owned()), value }).collect()
}

/// Returns the text in which a startup script could find a config key: mounted files, scripts and variable names,
/// concatenated and normalized. Returns `None` if some of those sources are not in the input.
fn key_source_text(inventory: &Inventory, component: &DiscoveredComponent, scripts: &Scripts) -> Option<String> {
    const IMAGE_CONFIG_KEYS: &str = "brokerClusterName brokerName brokerId brokerRole";
    let container = component.container.as_ref()?;
    let workload = inventory.workload(component)?;
    let is_persistent_config = |mount: &Mount| {
        mount.path.contains("conf") && workload.volume(mount).is_some_and(|volume| volume.source.is_persistent())
    };
    let has_known_command = component.program().is_some() || scripts.started.is_some();
    // `has_more` means that some environment variables are not in the input.
    if !has_known_command || container.environment.has_more || container.mounts.iter().any(is_persistent_config) {
        return None;
    }
    let maps = workload.volumes.iter().flat_map(Volume::config_maps);
    let maps: Vec<_> = maps.map(|source| inventory.config_map(workload, &source.name)).collect::<Option<_>>()?;
    // Return `None` if the content of a mounted volume is not in the input.
    inventory.files_in(component)?;
    let files = maps.iter().flat_map(|map| &map.entries).flat_map(|file| file.text.lines());
    let names = container.environment.variables.iter().map(|variable| variable.name.as_str());
    // Without a mounted template, the script may start from the image's broker.conf, which sets these keys.
    let image_keys = component.templates().is_empty().then_some(IMAGE_CONFIG_KEYS);
    let source_lines =
        files.filter(|line| !line.trim_start().starts_with('#')).chain(scripts.lines()).chain(names).chain(image_keys);
    Some(source_lines.map(|line| normalize_key(line) + "\n").collect())
}

/// Lowercases `text` and removes its underscores, because a script can turn `BROKER_IP1` into `brokerIP1`.
fn normalize_key(text: &str) -> String {
    text.replace('_', "").to_ascii_lowercase()
}
