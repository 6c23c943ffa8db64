//! What config files set, line by line.

use std::collections::BTreeSet;

use super::{Config, ConfigText, Found, Part};
use crate::cluster::model::Known;
use crate::cluster::{ConfigEntry, Fact};
use crate::source::{Location, Sources, Span};

/// Returns what the config files of a part set: those of several Pods say mostly the same.
///
/// Many charts mount a file that a script completes at the start of each Pod. What stands in it counts all the same, but for
/// the places that the script fills.
///
/// # Errors
///
/// Why the file is not known, as a clause.
pub fn entries(found: &Found, sources: &Sources, part: &Part) -> Known<Vec<ConfigEntry>> {
    let (files, is_template) = match &part.config {
        Config::Files(files) => (files.as_slice(), false),
        Config::None => return Ok(Vec::new()),
        Config::Unknown(_) if !part.templates().is_empty() => (part.templates(), true),
        Config::Unknown(why) => return Err(why.clone()),
    };
    let mut seen: BTreeSet<String> = BTreeSet::new();
    let is_open = |value: &str| is_template && value.contains(['{', '$', '<', '%', '@']);
    let all = files.iter().filter_map(|file| found.file(*file)).flat_map(|file| entries_of(sources, file));
    Ok(all.filter(|one| !is_open(&one.value) && seen.insert(format!("{}={}", *one.key, *one.value))).collect())
}

/// Returns what one config file sets.
pub fn entries_of(sources: &Sources, file: &ConfigText) -> Vec<ConfigEntry> {
    let text = &file.text;
    let lines = text.location.map(|whole| lines(sources, whole)).unwrap_or_default();
    let entry = |(line, key, value): (usize, String, String)| {
        let location = lines.get(line - 1).copied().or(text.location);
        let place = Fact { location, section: None, ..text.with(()) };
        ConfigEntry { key: place.with(key), value: place.with(value) }
    };
    file.lines().into_iter().map(entry).collect()
}

/// Returns the places of the lines of a text that is written line by line; nothing for any other.
fn lines(sources: &Sources, whole: Location) -> Vec<Location> {
    let Some(source) = sources.get(whole.source) else { return Vec::new() };
    let is_file = whole.span.range() == (0..source.text.len());
    let text = source.text.get(whole.span.range()).unwrap_or_default();
    let (header, lines) = if is_file { ("|", text) } else { text.split_once('\n').unwrap_or_default() };
    let mut next = whole.span.range().end - lines.len();
    let place = |line: &str| {
        let start = next + line.len() - line.trim_start().len();
        next += line.len();
        Location { source: whole.source, span: Span::new(start, start + line.trim().len()) }
    };
    if header.starts_with('|') { lines.split_inclusive('\n').map(place).collect() } else { Vec::new() }
}
