//! Converts the fields that the user wrote as maps by name into lists, so that later stages know one form.

use super::field::{Fields, Kind, find};
use super::path::join;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::yaml::{Entry, Node, Value};

/// The field of an entry that the key of a map supplies.
pub(crate) const NAME_FIELD: &str = "name";

/// The path of each converted map, with its keys in the order of the list.
#[derive(Clone, Debug, Default)]
pub(crate) struct MapKeys(Vec<(String, Vec<String>)>);

impl MapKeys {
    /// Replaces each map by name in a validated tree with the list of its entries, without those that are `null`.
    ///
    /// The entries are sorted by name, because Helm does not keep their order.
    pub(crate) fn convert(fields: Fields, tree: &mut Node) -> Self {
        let mut keys = Self::default();
        keys.convert_section(fields, tree, "");
        keys
    }

    fn convert_section(&mut self, fields: Fields, section: &mut Node, path: &str) {
        let Value::Mapping(section) = &mut section.value else { return };
        for Entry { key, value: node, .. } in section {
            match (find(fields, key).map(|field| &field.kind), &mut node.value) {
                (Some(Kind::Section(nested)), _) => self.convert_section(nested, node, &join(path, key)),
                (Some(kind @ (Kind::Named { .. } | Kind::Names(_))), Value::Mapping(map)) => {
                    let entries = std::mem::take(map).into_iter().filter(|entry| entry.value.value != Value::Null);
                    let mut entries: Vec<Entry> = entries.collect();
                    entries.sort_unstable_by(|left, right| left.key.cmp(&right.key));
                    self.0.push((join(path, key), entries.iter().map(|entry| entry.key.clone()).collect()));
                    node.value = Value::Sequence(entries.into_iter().map(|entry| list_item(kind, entry)).collect());
                }
                _ => {}
            }
        }
    }

    /// Rewrites the paths in diagnostics as the user wrote them: `topics[0].type` becomes `topics.orders.type`.
    pub(crate) fn restore_paths(&self, diagnostics: Diagnostics) -> Diagnostics {
        if self.0.is_empty() {
            return diagnostics;
        }
        let written = |path: &str| self.written_path(path);
        let restore = |diagnostic: &Diagnostic| Diagnostic {
            path: diagnostic.path.as_ref().map(|path| written(path).unwrap_or_else(|| path.clone())),
            message: diagnostic.message.replace_args(&written),
            help: diagnostic.help.as_ref().map(|help| help.replace_args(&written)),
            ..diagnostic.clone()
        };
        diagnostics.iter().map(restore).collect()
    }

    fn written_path(&self, path: &str) -> Option<String> {
        let (list, rest) = path.split_once('[')?;
        let (index, rest) = rest.split_once(']')?;
        let (_, keys) = self.0.iter().find(|(converted, _)| converted == list)?;
        let entry = join(list, keys.get(index.parse::<usize>().ok()?)?);
        // The name is the key, so it has no path of its own.
        Some(if rest.strip_prefix('.') == Some(NAME_FIELD) { entry } else { entry + rest })
    }
}

fn list_item(kind: &Kind, Entry { key, key_location, value: mut item }: Entry) -> Node {
    let name = Node { value: key.into(), location: key_location };
    let Some(fields) = kind.nested_fields() else { return name };
    if find(fields, NAME_FIELD).is_some()
        && let Value::Mapping(mapping) = &mut item.value
    {
        mapping.insert(Entry { key: NAME_FIELD.to_owned(), key_location, value: name });
    }
    item
}
