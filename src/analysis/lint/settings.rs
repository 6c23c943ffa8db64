//! A config file as its server reads it, and how much of it is known.

use std::collections::BTreeMap;
use std::ops::Deref;

use crate::analysis::discovery::volume::{Mount, Volume};
use crate::analysis::discovery::{
    Config, ConfigText, Container, Entries, Found, Locator, Part, Scripts, entries, entries_of,
};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::source::{Location, Sources};
use crate::rocketmq::keys::{self, ConfigFile};
use crate::rocketmq::{Image, Version};

/// Nobody reads findings about more lines, and RocketMQ has fewer keys.
const MOST_LINES: usize = 2000;

pub(super) struct Settings {
    pub(super) role: Role,
    pub(super) version: Option<Version>,
    pub(super) entries: Entries,
    pub(super) extent: Extent,
    /// True when the rules about values have looked at its keys.
    pub(super) is_checked: bool,
    /// Where a file that should be JSON is invalid, and whether that is because it is truncated.
    pub(super) json_error: Option<(Option<Location>, bool)>,
}

/// How much the lines tell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Extent {
    /// They are all that the server reads.
    Whole,
    /// Each Pod has a file of its own, and they are the lines of all these.
    PerPod,
    /// A script adds to them when a Pod starts. Where all is known that it can take a key from, that is here.
    Completed(Option<String>),
    /// Nothing is known of the file.
    Unknown,
}

impl Settings {
    /// Takes a file as it stands.
    pub(super) fn of_file(sources: &Sources, role: Role, text: &ConfigText) -> Self {
        let mut entries = entries_of(sources, text);
        entries.truncate(MOST_LINES);
        let json_error = json_error(sources, text);
        Self { role, version: None, entries: Entries(entries), extent: Extent::Whole, is_checked: false, json_error }
    }

    /// Takes what a part reads.
    pub(super) fn of_part(found: &Found, sources: &Sources, part: &Part, scripts: &Scripts) -> Self {
        let (version, known) =
            (part.image().and_then(Image::likely_version), entries(found, sources, part).map(|all| all.0));
        let has_table = version.is_some_and(|version| keys::for_version(version).table().is_some());
        let mut is_checked =
            part.role == Role::Broker && has_table && part.container.as_ref().is_some_and(Container::is_copy);
        let (mut entries, extent) = match (&part.config, known) {
            (Config::Files(files), Ok(entries)) if files.len() > 1 => (entries, Extent::PerPod),
            (Config::Files(_) | Config::None, Ok(entries)) => (entries, Extent::Whole),
            (_, known) => {
                let written = if part.role == Role::Broker { scripts.written(sources) } else { Vec::new() };
                let role = role_by_variable(part, scripts);
                is_checked &= written.is_empty();
                match known {
                    Err(_) if written.is_empty() => (Vec::new(), Extent::Unknown),
                    known => (
                        [completed(known.unwrap_or_default(), written, scripts), role].concat(),
                        Extent::Completed(origins(found, part, scripts)),
                    ),
                }
            }
        };
        entries.truncate(MOST_LINES);
        entries.shrink_to_fit();
        let json_error = part.files().first().and_then(|id| json_error(sources, found.file(*id)?));
        Self { role: part.role, version, entries: Entries(entries), extent, is_checked, json_error }
    }

    /// Returns true when it is sure that a key has no value.
    pub(super) fn lacks(&self, key: &str) -> bool {
        match &self.extent {
            _ if self.json_error.is_some() => false,
            Extent::Whole | Extent::PerPod => self.says(key).is_none_or(str::is_empty),
            Extent::Completed(origins) => origins.as_ref().is_some_and(|text| !text.contains(&letters(key))),
            Extent::Unknown => false,
        }
    }

    /// Returns the value of a key, or its default where it surely has none.
    pub(super) fn says_or<'s>(&'s self, key: &str, default: &'s str) -> Option<&'s str> {
        if self.lacks(key) { Some(default) } else { self.says(key) }
    }

    pub(super) fn is_whole(&self) -> bool {
        self.extent == Extent::Whole
    }

    pub(super) fn file(&self) -> ConfigFile {
        file_of(self.role)
    }
}

impl Deref for Settings {
    type Target = Entries;

    fn deref(&self) -> &Entries {
        &self.entries
    }
}

fn json_error(sources: &Sources, text: &ConfigText) -> Option<(Option<Location>, bool)> {
    let error = text.json_error()?;
    Some((Locator::new(sources, text).line(error.line), error.is_truncated))
}

pub(super) fn file_of(role: Role) -> ConfigFile {
    match role {
        Role::Proxy => ConfigFile::Proxy,
        Role::Controller => ConfigFile::Controller,
        Role::NameServer => ConfigFile::NameServer,
        _ => ConfigFile::Broker,
    }
}

/// Returns true for a value in which something is yet to be filled in.
pub(super) fn is_open(text: &str) -> bool {
    text.contains(['$', '{', '<', '%', '@', '`'])
}

/// Returns the lines of a file that scripts leave alone, and those that they write in only one way.
fn completed(mut lines: Vec<ConfigEntry>, written: Vec<ConfigEntry>, scripts: &Scripts) -> Vec<ConfigEntry> {
    let edits: Vec<&str> = scripts.lines().filter(|line| line.contains("sed ")).collect();
    let is_edited = |entry: &ConfigEntry| {
        let value = entry.value.trim();
        edits.iter().any(|edit| edit.contains(entry.key.as_str()) || (value.len() > 2 && edit.contains(value)))
    };
    lines.retain(|line| !is_edited(line) && !scripts.mention(&[&line.key]));
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for entry in &written {
        *counts.entry(entry.key.value.clone()).or_default() += 1;
    }
    let is_sure =
        |entry: &ConfigEntry| counts.get(&entry.key.value) == Some(&1) && !is_open(&entry.value) && !is_edited(entry);
    lines.extend(written.into_iter().filter(is_sure));
    lines
}

/// Returns the role that a script takes from a variable, as a line.
fn role_by_variable(part: &Part, scripts: &Scripts) -> Vec<ConfigEntry> {
    let variables = part.container.iter().flat_map(|container| &container.environment.variables);
    let read = variables.filter(|one| letters(&one.name).ends_with("brokerrole") && scripts.mention(&[&one.name]));
    let values = read.filter_map(|variable| variable.value.clone());
    values.map(|value| ConfigEntry { key: value.with("brokerRole".to_owned()), value }).collect()
}

/// Returns the letters of all texts from which the file of a part can get a key; nothing where some are not in the stream.
fn origins(found: &Found, part: &Part, scripts: &Scripts) -> Option<String> {
    const SHIPPED: &str = "brokerClusterName brokerName brokerId brokerRole";
    let (container, workload) = (part.container.as_ref()?, found.workload(part)?);
    let is_kept =
        |mount: &Mount| mount.path.contains("conf") && workload.volume(mount).is_some_and(|it| it.source.lasts());
    let is_started = part.program().is_some() || scripts.started.is_some();
    if !is_started || container.environment.has_more || container.mounts.iter().any(is_kept) {
        return None;
    }
    let maps = workload.volumes.iter().flat_map(Volume::config_maps);
    let maps: Vec<_> = maps.map(|source| found.config_map(workload, &source.name)).collect::<Option<_>>()?;
    found.files_in(part)?;
    let files = maps.iter().flat_map(|map| &map.entries).flat_map(|file| file.text.lines());
    let names = container.environment.variables.iter().map(|variable| variable.name.as_str());
    let shipped = part.templates().is_empty().then_some(SHIPPED);
    let all =
        files.filter(|line| !line.trim_start().starts_with('#')).chain(scripts.lines()).chain(names).chain(shipped);
    Some(all.map(|line| letters(line) + "\n").collect())
}

/// `BROKER_IP1` can become `brokerIP1`.
fn letters(text: &str) -> String {
    text.replace('_', "").to_ascii_lowercase()
}
