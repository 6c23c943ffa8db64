//! A YAML mapping that preserves insertion order.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};

use super::Node;

/// The number of entries at which a mapping gets an index for key lookups.
const INDEX_THRESHOLD: usize = 32;

/// A mapping with unique string keys, in insertion order.
#[derive(Clone, Debug, Default)]
pub struct Mapping {
    entries: Vec<Entry>,
    /// The position of each key. Small mappings, which are the majority, have no index.
    #[expect(clippy::box_collection, reason = "most mappings have no index, and the box keeps every node small")]
    index: Option<Box<BTreeMap<String, usize>>>,
}

/// A key-value pair.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The key.
    pub key: String,
    /// The source location of the key, or `None` if `rmq` generated it.
    pub key_location: Option<crate::diagnostic::source::Location>,
    /// The value.
    pub value: Node,
}

impl Mapping {
    /// Returns an empty mapping.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns an empty mapping with the given capacity.
    pub(crate) fn with_capacity(entries: usize) -> Self {
        Self { entries: Vec::with_capacity(entries), index: None }
    }

    /// Returns the entry for `key`.
    pub(crate) fn get(&self, key: &str) -> Option<&Entry> {
        self.entries.get(self.position(key)?)
    }

    /// Returns the entry for `key` mutably. The caller must not change the entry's key.
    pub(crate) fn get_mut(&mut self, key: &str) -> Option<&mut Entry> {
        let position = self.position(key)?;
        self.entries.get_mut(position)
    }

    /// Inserts an entry. An existing entry with the same key is replaced and keeps its position.
    pub fn insert(&mut self, entry: Entry) {
        if let Some(old) = self.get_mut(&entry.key) {
            *old = entry;
            return;
        }
        if let Some(index) = &mut self.index {
            index.insert(entry.key.clone(), self.entries.len());
        }
        self.entries.push(entry);
        // The mapping has just become large enough for an index, so build it from all entries.
        if self.entries.len() == INDEX_THRESHOLD {
            let positions = self.entries.iter().enumerate().map(|(position, entry)| (entry.key.clone(), position));
            self.index.get_or_insert_default().extend(positions);
        }
    }

    /// Removes and returns the entry for `key`.
    pub(crate) fn remove(&mut self, key: &str) -> Option<Entry> {
        let removed_position = self.position(key)?;
        if let Some(index) = &mut self.index {
            index.remove(key);
            index.values_mut().filter(|position| **position > removed_position).for_each(|position| *position -= 1);
        }
        if self.entries.len() <= INDEX_THRESHOLD {
            self.index = None;
        }
        Some(self.entries.remove(removed_position))
    }

    /// Returns the entries in order.
    pub fn iter(&self) -> std::slice::Iter<'_, Entry> {
        self.entries.iter()
    }

    /// Returns the entries mutably, in order. The caller must not change their keys.
    pub(crate) fn iter_mut(&mut self) -> std::slice::IterMut<'_, Entry> {
        self.entries.iter_mut()
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns true when there is no entry.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Frees the spare capacity. Most mappings have fewer entries than the four that a vector starts with.
    pub(super) fn shrink_to_fit(&mut self) {
        self.entries.shrink_to_fit();
    }

    fn position(&self, key: &str) -> Option<usize> {
        match &self.index {
            Some(index) => index.get(key).copied(),
            None => self.entries.iter().position(|entry| entry.key == key),
        }
    }
}

impl PartialEq for Mapping {
    fn eq(&self, other: &Self) -> bool {
        self.entries == other.entries
    }
}

impl Serialize for Mapping {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter().map(|entry| (&entry.key, &entry.value)))
    }
}

impl IntoIterator for Mapping {
    type Item = Entry;
    type IntoIter = std::vec::IntoIter<Entry>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.into_iter()
    }
}

impl<'a> IntoIterator for &'a Mapping {
    type Item = &'a Entry;
    type IntoIter = std::slice::Iter<'a, Entry>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a> IntoIterator for &'a mut Mapping {
    type Item = &'a mut Entry;
    type IntoIter = std::slice::IterMut<'a, Entry>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indexed_lookup_works_after_removals() {
        let mut mapping = Mapping::new();
        // Insert every key twice. Both 100 keys and the 50 that remain are above `INDEX_THRESHOLD`.
        for number in (0..100i64).chain(0..100) {
            mapping.insert(Entry { key: number.to_string(), key_location: None, value: Node::generated(number) });
        }
        assert_eq!(mapping.len(), 100);
        for number in (0..100).step_by(2) {
            assert!(mapping.remove(&number.to_string()).is_some());
        }
        for number in 0..100i64 {
            let value = mapping.get(&number.to_string()).map(|entry| &entry.value);
            assert_eq!(value, (number % 2 == 1).then(|| Node::generated(number)).as_ref(), "{number}");
        }
    }
}
