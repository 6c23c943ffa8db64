//! The entries of config files, with their source locations.

use std::collections::BTreeSet;
use std::ops::{Deref, Range};

use super::config::is_true;
use super::{Config, ConfigText, DiscoveredComponent, Inventory};
use crate::cluster::model::Known;
use crate::cluster::{ConfigEntry, Fact};
use crate::diagnostic::source::{Location, Sources, Span};

/// The entries of config files in order, with lookups that follow RocketMQ's rules.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConfigEntries(pub(crate) Vec<ConfigEntry>);

impl ConfigEntries {
    /// Returns the entry for a key. The last one wins, as in RocketMQ.
    pub(crate) fn get(&self, key: &str) -> Option<&ConfigEntry> {
        self.0.iter().rfind(|entry| entry.key.value == key)
    }

    /// Returns every value of a key. There can be several, because each Pod can have its own config file.
    pub(crate) fn values_of(&self, key: &'static str) -> impl Iterator<Item = &Fact<String>> {
        self.0.iter().filter(move |entry| entry.key.value == key).map(|entry| &entry.value)
    }

    pub(crate) fn value(&self, key: &str) -> Option<&str> {
        self.get(key).map(|entry| entry.value.trim())
    }

    pub(crate) fn number(&self, key: &str) -> Option<u32> {
        self.value(key)?.parse().ok()
    }

    /// Returns the entry for a key if its value is `true`.
    pub(crate) fn enabled_entry(&self, key: &str) -> Option<&ConfigEntry> {
        self.get(key).filter(|entry| is_true(&entry.value))
    }

    /// Returns true if a key is set to `true`.
    pub(crate) fn is_on(&self, key: &str) -> bool {
        self.enabled_entry(key).is_some()
    }

    /// Returns true if controllers or DLedger elect the master and decide the replication quorum.
    pub(crate) fn has_master_election(&self) -> bool {
        ELECTION_KEYS.iter().any(|key| self.is_on(key))
    }
}

impl Deref for ConfigEntries {
    type Target = [ConfigEntry];

    fn deref(&self) -> &[ConfigEntry] {
        &self.0
    }
}

/// The keys that enable master election.
pub(crate) const ELECTION_KEYS: [&str; 2] = ["enableControllerMode", "enableDLegerCommitLog"];

/// Returns the entries of all config files of a component. An entry that several per-Pod files share appears once.
///
/// Many charts mount a config template that a startup script fills in. The template's entries are included, except
/// those with placeholders.
///
/// # Errors
///
/// Returns the reason why the config file is unknown, as a clause for use in a diagnostic.
pub(crate) fn config_entries(
    inventory: &Inventory,
    sources: &Sources,
    component: &DiscoveredComponent,
) -> Known<ConfigEntries> {
    let files = component.config_files_or_templates();
    // If the config is unknown, `files` can only be templates.
    let is_template = matches!(component.config, Config::Unknown(_));
    if let Config::Unknown(reason) = &component.config
        && files.is_empty()
    {
        return Err(reason.clone());
    }
    let mut seen: BTreeSet<String> = BTreeSet::new();
    let mut entries = Vec::new();
    for entry in files.iter().filter_map(|file| inventory.file(*file)).flat_map(|file| file_entries(sources, file)) {
        let has_placeholder = is_template && entry.value.contains(['{', '$', '<', '%', '@']);
        if has_placeholder {
            continue;
        }
        let is_new = seen.insert(format!("{}={}", *entry.key, *entry.value));
        if is_new {
            entries.push(entry);
        }
    }
    Ok(ConfigEntries(entries))
}

/// Returns the entries of one config file.
pub(crate) fn file_entries(sources: &Sources, file: &ConfigText) -> Vec<ConfigEntry> {
    let text = &file.text;
    let lines = text.location.map_or_default(|text_location| line_locations(sources, text_location));
    let entry = |(line, key, value): (usize, String, String)| {
        let location = lines.get(line - 1).copied().or(text.location);
        // A `Fact` without a value, which gives the key and the value the same field and location.
        let located = Fact { location, section: None, ..text.with(()) };
        ConfigEntry { key: located.with(key), value: located.with(value) }
    };
    file.lines().into_iter().map(entry).collect()
}

/// Translates offsets in the text of a config file to locations in the input that holds the file.
pub(crate) struct ConfigLocator {
    text_location: Option<Location>,
    /// For each line, the offset in the text and the location in the input, both without indentation. Empty if lines
    /// cannot be mapped, as in a quoted scalar.
    lines: Vec<(usize, Location)>,
}

impl ConfigLocator {
    pub(crate) fn new(sources: &Sources, file: &ConfigText) -> Self {
        let text_location = file.text.location;
        let locations = text_location.map_or_default(|location| line_locations(sources, location));
        // YAML also treats characters other than `\n` as line breaks, so source lines may not match the config's lines.
        let is_aligned =
            file.text.lines().zip(&locations).all(|(line, location)| sources.slice(*location) == Some(line.trim()));
        let mut lines = Vec::new();
        if is_aligned {
            let mut line_start = 0;
            for (line, location) in file.text.split_inclusive('\n').zip(locations) {
                let indentation = line.len() - line.trim_start().len();
                lines.push((line_start + indentation, location));
                line_start += line.len();
            }
        }
        Self { text_location, lines }
    }

    /// Returns the location of a line, counted from 1. Falls back to the last line if `number` is too large, and to
    /// the whole text if the lines have no locations.
    pub(crate) fn line(&self, number: usize) -> Option<Location> {
        match self.lines.get(number.saturating_sub(1)).or(self.lines.last()) {
            Some((_, location)) => Some(*location),
            None => self.text_location,
        }
    }

    /// Returns the location of a span of the text, up to the end of its first line.
    pub(crate) fn span(&self, span: Span) -> Option<Location> {
        let Range { start, end } = span.range();
        // Find the first line that ends at or after the start of the span. Each entry of `lines` holds the line's
        // offset in the config text, and its location in the input.
        let index = self.lines.partition_point(|(line_start, line)| line_start + line.span.range().len() < start);
        let Some((line_start, line)) = self.lines.get(index).or(self.lines.last()) else { return self.text_location };
        let line_in_input = line.span.range();
        let to_input_offset = |text_offset: usize| {
            let input_offset = (line_in_input.start + text_offset).saturating_sub(*line_start);
            input_offset.min(line_in_input.end)
        };
        Some(Location { span: Span::new(to_input_offset(start), to_input_offset(end)), ..*line })
    }
}

/// Returns the location of each line of a text. Empty unless the text is a whole file or a literal block scalar.
fn line_locations(sources: &Sources, text_location: Location) -> Vec<Location> {
    let Some(source) = sources.get(text_location.source) else { return Vec::new() };
    let is_file = text_location.span.range() == (0..source.text.len());
    let text = source.text.get(text_location.span.range()).unwrap_or_default();
    let body = if is_file {
        text
    } else {
        // A literal block scalar starts with a header line, such as `|` or `|-`.
        match text.split_once('\n') {
            Some((header, body)) if header.starts_with('|') => body,
            _ => return Vec::new(),
        }
    };
    let mut line_start = text_location.span.range().end - body.len();
    let mut locations = Vec::new();
    for line in body.split_inclusive('\n') {
        let indentation = line.len() - line.trim_start().len();
        let start = line_start + indentation;
        locations.push(Location { source: text_location.source, span: Span::new(start, start + line.trim().len()) });
        line_start += line.len();
    }
    locations
}
