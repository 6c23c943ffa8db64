//! Builds a mapping during parsing, handling merge keys and duplicate keys.
//!
//! A merge key overrides the keys before it and is overridden by the keys after it. This matches Kubernetes, not the
//! YAML specification.

use std::collections::BTreeSet;
use std::ops::Range;

use super::error::ParseError;
use super::parse::Duplicates;
use super::{Entry, Mapping, Node, Value, scalar};
use crate::diagnostic::source::{Location, SourceId, Span};

const INVALID_MERGE_MESSAGE: &str = "the merge key `<<` requires a mapping or a list of mappings";

/// Builds a mapping from the alternating keys and values that the parser delivers.
pub(super) struct MappingBuilder {
    source: SourceId,
    duplicates: Duplicates,
    /// Whether entries are kept. If false, they are validated and then discarded.
    stores_values: bool,
    mapping: Mapping,
    /// The key whose value comes next, or `None` if a key comes next.
    key: Option<Key>,
    /// The keys that came from a merge key (`<<`) and have not been set explicitly since.
    merged_keys: BTreeSet<String>,
}

/// A parsed mapping key: a name with its byte range, or the merge key `<<`.
enum Key {
    Name(String, Range<usize>),
    Merge,
}

impl MappingBuilder {
    pub(super) fn new(source: SourceId, duplicates: Duplicates, stores_values: bool) -> Self {
        Self { source, duplicates, stores_values, mapping: Mapping::new(), key: None, merged_keys: BTreeSet::new() }
    }

    pub(super) fn expects_key(&self) -> bool {
        self.key.is_none()
    }

    /// Returns the pending key, whose value comes next.
    pub(super) fn pending_key(&self) -> Option<&str> {
        match &self.key {
            Some(Key::Name(name, _)) => Some(name),
            _ => None,
        }
    }

    /// Returns true if the next node is the value of a merge key (`<<`).
    pub(super) fn expects_merge(&self) -> bool {
        matches!(self.key, Some(Key::Merge))
    }

    pub(super) fn set_merge_key(&mut self) {
        self.key = Some(Key::Merge);
    }

    pub(super) fn finish(mut self) -> Mapping {
        self.mapping.shrink_to_fit();
        self.mapping
    }

    /// Adds the next node, which is either a key or the value of the pending key.
    pub(super) fn push(&mut self, node: Node, range: Range<usize>) -> Result<(), ParseError> {
        match self.key.take() {
            None => self.push_key(node.value, range),
            Some(Key::Name(name, key_range)) => {
                self.insert(name, key_range, node);
                Ok(())
            }
            Some(Key::Merge) => self.merge(node, &range),
        }
    }

    /// Stores a key until its value arrives. Fails for an invalid key, and for a duplicate if duplicates are rejected.
    fn push_key(&mut self, value: Value, range: Range<usize>) -> Result<(), ParseError> {
        let name = scalar::key_to_string(value).map_err(|message| {
            ParseError::new(range.clone(), message, "use a string as the key; if this is a template, render it first")
        })?;
        if self.duplicates == Duplicates::Refuse
            && let Some(first) = self.explicit_entry(&name)
        {
            let first_range = first.key_location.map_or(range.clone(), |location| location.span.range());
            return Err(ParseError::duplicate_key(&name, range, first_range));
        }
        self.key = Some(Key::Name(name, range));
        Ok(())
    }

    /// Returns the existing entry for `name`, unless it came from a merge.
    fn explicit_entry(&self, name: &str) -> Option<&Entry> {
        if self.merged_keys.contains(name) { None } else { self.mapping.get(name) }
    }

    fn insert(&mut self, name: String, range: Range<usize>, value: Node) {
        if !self.stores_values {
            return;
        }
        self.merged_keys.remove(&name);
        let key_location = Some(Location { source: self.source, span: Span::new(range.start, range.end) });
        self.mapping.insert(Entry { key: name, key_location, value });
    }

    /// Inserts the entries of a merge key's value: a mapping or a list of mappings. In a list, earlier mappings win.
    fn merge(&mut self, node: Node, range: &Range<usize>) -> Result<(), ParseError> {
        let sources = if let Value::Sequence(items) = node.value { items } else { vec![node] };
        for source in sources.into_iter().rev() {
            let Value::Mapping(mapping) = source.value else { return Err(invalid_merge_error(range)) };
            if self.stores_values {
                for entry in mapping {
                    self.merged_keys.insert(entry.key.clone());
                    self.mapping.insert(entry);
                }
            }
        }
        Ok(())
    }
}

pub(super) fn invalid_merge_error(range: &Range<usize>) -> ParseError {
    ParseError::new(range.clone(), INVALID_MERGE_MESSAGE, "quote `<<` if it is a literal key")
}
