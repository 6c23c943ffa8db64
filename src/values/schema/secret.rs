//! The values that must not be shown, found by the field table and by the names and texts of everything else.

use super::field::{Fields, Kind, find};
use crate::diagnostic::redact::words::Words;
use crate::diagnostic::redact::{MASK, Text, is_group, is_name};
use crate::diagnostic::source::Location;
use crate::yaml::{Node, Value};

/// Lists of Kubernetes whose items hold a name and a value of the user.
const NAMED_VALUES: [&str; 2] = ["env", "httpHeaders"];

/// Returns the value of a key of any object with the mask in the place of every secret.
pub fn without_secrets(key: &str, node: &Node) -> Node {
    let mut shown = node.clone();
    Masker::default().free_entry(key, &mut shown);
    shown
}

/// Puts the mask in the place of every secret below these fields and returns where the secrets stood.
pub(crate) fn mask(fields: Fields, node: &mut Node) -> Vec<Location> {
    let mut masker = Masker { hides_commands: true, ..Masker::default() };
    masker.section(fields, node);
    masker.places
}

#[derive(Default)]
struct Masker {
    places: Vec<Location>,
    /// True to mask the unknown words of commands, arguments and ConfigMap data.
    hides_commands: bool,
}

impl Masker {
    fn section(&mut self, fields: Fields, node: &mut Node) {
        let Value::Mapping(mapping) = &mut node.value else { return self.free(node) };
        for entry in mapping {
            match find(fields, &entry.key) {
                Some(field) if field.secret => self.secret(&mut entry.value),
                Some(field) => self.field(&field.kind, &mut entry.value),
                None => self.free_entry(&entry.key, &mut entry.value),
            }
        }
    }

    fn field(&mut self, kind: &Kind, node: &mut Node) {
        match (kind, &mut node.value) {
            (Kind::Section(fields), _) => self.section(fields, node),
            (Kind::Rows(fields), Value::Sequence(rows)) => rows.iter_mut().for_each(|row| self.section(fields, row)),
            (Kind::Table { fields, .. }, Value::Mapping(mapping)) => {
                mapping.iter_mut().for_each(|entry| self.section(fields, &mut entry.value));
            }
            _ => self.free(node),
        }
    }

    /// A field whose value is secret: of a list of names and values, the values.
    fn secret(&mut self, node: &mut Node) {
        match &mut node.value {
            Value::Sequence(items) => items.iter_mut().for_each(|item| self.named_value(item)),
            _ => self.hide(node),
        }
    }

    fn named_value(&mut self, node: &mut Node) {
        let Value::Mapping(mapping) = &mut node.value else { return self.hide(node) };
        for entry in mapping {
            match entry.key.as_str() {
                "name" => {}
                "valueFrom" => self.free(&mut entry.value),
                // A misspelt `value` holds the same secret.
                _ => self.hide(&mut entry.value),
            }
        }
    }

    /// A value outside of the table: its keys and its texts decide what is secret.
    fn free(&mut self, node: &mut Node) {
        match &mut node.value {
            Value::Mapping(mapping) => {
                mapping.iter_mut().for_each(|entry| self.free_entry(&entry.key, &mut entry.value));
            }
            Value::Sequence(items) => self.free_items(items),
            Value::String(text) => {
                let shown = crate::diagnostic::redact::hide(text, Text::Value);
                if shown != *text {
                    self.replace(node, shown);
                }
            }
            _ => {}
        }
    }

    /// Items of which one may be the argument of the option before it: `--password`, `x`.
    fn free_items(&mut self, items: &mut [Node]) {
        let mut is_argument = false;
        for item in items {
            let option = item.as_str().filter(|text| text.starts_with('-') && !text.contains('='));
            let names_secret = option.is_some_and(is_name);
            if is_argument && option.is_none() {
                self.hide(item);
            } else {
                self.free(item);
            }
            is_argument = names_secret;
        }
    }

    fn free_entry(&mut self, key: &str, node: &mut Node) {
        let is_secret = is_name(key);
        match &mut node.value {
            Value::Sequence(_) if NAMED_VALUES.contains(&key) => self.secret(node),
            Value::Sequence(items) if is_secret => items.iter_mut().for_each(|item| self.free_entry(key, item)),
            Value::Mapping(_) if is_secret && is_group(key) => self.free(node),
            _ if is_secret => self.hide(node),
            _ if self.hides_commands && matches!(key, "args" | "command" | "data") => {
                self.free(node);
                hide_words(node);
            }
            _ => self.free(node),
        }
    }

    /// Hides every scalar of a value.
    fn hide(&mut self, node: &mut Node) {
        match &mut node.value {
            Value::Mapping(mapping) => mapping.iter_mut().for_each(|entry| self.hide(&mut entry.value)),
            Value::Sequence(items) => items.iter_mut().for_each(|item| self.hide(item)),
            Value::Null => {}
            _ => self.replace(node, MASK.to_owned()),
        }
    }

    fn replace(&mut self, node: &mut Node, masked: String) {
        self.places.extend(node.location);
        node.value = masked.into();
    }
}

/// Masks the unknown words in every text of a value. Source excerpts mask them by themselves, so no location is recorded.
fn hide_words(node: &mut Node) {
    match &mut node.value {
        Value::Mapping(mapping) => mapping.iter_mut().for_each(|entry| hide_words(&mut entry.value)),
        Value::Sequence(items) => items.iter_mut().for_each(hide_words),
        Value::String(text) => *text = Words { public: Vec::new(), is_setting: |_| false }.hide(text),
        _ => {}
    }
}
