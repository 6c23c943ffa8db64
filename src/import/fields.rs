//! Reads a mapping of an imported file. Every entry that the caller does not consume is reported as a warning.

use std::collections::BTreeMap;
use std::mem;

use super::item::{Content, Item};
use super::reasons::Reason;
use super::warnings::{Warnings, first_word};

/// Consumes the entries of a mapping. On drop, it reports unconsumed entries and duplicate keys as warnings.
pub(super) struct MappingReader<'a> {
    /// The name of the mapping in messages.
    pub(super) label: String,
    pub(super) warnings: &'a mut Warnings,
    entries: BTreeMap<String, Item>,
    /// The entries that a later entry with the same key replaced.
    overridden: Vec<(String, Item)>,
}

impl<'a> MappingReader<'a> {
    /// Returns a reader for `item`. If `item` is not a mapping, reports a warning and returns `None`.
    /// If a key is duplicated, the last entry wins, as in RocketMQ.
    pub(super) fn open(item: Item, label: &str, warnings: &'a mut Warnings) -> Option<Self> {
        let Content::Map(written) = item.content else {
            warnings.add_with_detail(Reason::WrongType, label, &item.location.to_string());
            return None;
        };
        let (mut entries, mut overridden) = (BTreeMap::new(), Vec::new());
        for (key, value) in written {
            if let Some(earlier) = entries.insert(key.clone(), value) {
                overridden.push((key, earlier));
            }
        }
        Some(Self { label: label.to_owned(), warnings, entries, overridden })
    }

    /// Removes and returns an entry. The caller must import it or report it.
    pub(super) fn take(&mut self, key: &str) -> Option<Item> {
        self.entries.remove(key)
    }

    /// Removes and returns an entry, like [`Self::take`]. Returns `None` if the value is null, `""`, `[]` or `{}`.
    pub(super) fn take_non_empty(&mut self, key: &str) -> Option<Item> {
        self.take(key).filter(|item| !item.is_empty())
    }

    /// Removes an entry whose value is a mapping, and returns the entries of that mapping.
    pub(super) fn take_mapping(&mut self, key: &str) -> BTreeMap<String, Item> {
        let Some(item) = self.take_non_empty(key) else { return BTreeMap::new() };
        let table = MappingReader::open(item, &format!("{}: {key}", self.label), self.warnings);
        table.map_or_default(|mut table| mem::take(&mut table.entries))
    }

    /// Removes a setting that the values cannot express, and reports it unless it equals RocketMQ's default.
    pub(super) fn report_unless_default(&mut self, key: &str, default: &str, reason: Reason) {
        if let Some(item) = self.take(key).filter(|item| !item.is_equivalent_to(default)) {
            self.report(reason, &format!("{key}: {}", item.display_value()));
        }
    }

    /// Removes and returns a boolean entry, which defaults to false. A non-boolean value is reported.
    pub(super) fn take_bool(&mut self, key: &str, reason: Reason) -> bool {
        let Some(item) = self.take(key) else { return false };
        item.as_bool().unwrap_or_else(|| {
            self.report(reason, &format!("{key}: {}", item.display_value()));
            false
        })
    }

    pub(super) fn report(&mut self, reason: Reason, detail: &str) {
        self.warnings.add_with_detail(reason, &self.label, detail);
    }
}

impl Drop for MappingReader<'_> {
    /// Warns about each key that was never taken, and about each duplicate key.
    fn drop(&mut self) {
        let unknown = mem::take(&mut self.entries).into_iter().map(|entry| (Reason::UnknownField, entry));
        let overridden = mem::take(&mut self.overridden).into_iter().map(|entry| (Reason::DuplicateKey, entry));
        for (reason, (key, item)) in unknown.chain(overridden) {
            // Do not print a key that has no value: in `{secretKey: ab,cd}`, the key `cd` is the end of a password.
            let key = if item.is_null() { String::new() } else { first_word(&key) + ", " };
            self.report(reason, &format!("{key}{}", item.location));
        }
    }
}
