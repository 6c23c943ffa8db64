//! Completes keys and values at the cursor.

use std::ops::Range;

use serde::Serialize;

use super::broker_key;
use super::context::{CursorContext, cursor_context_at};
use super::line::document_range_at;
use crate::rocketmq::keys::{Key, Table};
use crate::values::ROOT;
use crate::values::schema::{Field, Kind, find, iter_fields, nested_fields_at};

/// A completion item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Completion {
    /// The key or value that the completion menu shows.
    pub label: String,
    /// The text that replaces the word at the cursor.
    pub insert: String,
    /// Whether the item completes a `key` or a `value`.
    pub(crate) kind: &'static str,
    /// The hint beside the label: the key's type, plus its default for a `broker.config` key. Empty for values.
    pub(crate) detail: String,
    /// The description, in English.
    pub(crate) doc: &'static str,
    /// The description, in Chinese.
    pub(crate) doc_zh: &'static str,
}

/// The completion items for a cursor position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completions {
    /// The byte range that an item replaces.
    pub range: Range<usize>,
    /// The items in the order in which their fields are defined, except that prefix matches come first.
    pub items: Vec<Completion>,
}

/// Returns the completions at a byte offset, or `None` if there are none. The text need not be valid YAML.
pub fn complete(text: &str, offset: usize) -> Option<Completions> {
    let document_range = document_range_at(text, offset)?;
    let document_start = document_range.start;
    let document = text.get(document_range)?;
    let cursor = offset - document_start;
    let context = cursor_context_at(document, cursor)?;
    let mut candidates = match &context.key {
        None => complete_keys(document, &context),
        Some(key) => complete_values(document, &context, key),
    };
    let typed = document.get(context.word_range.start..cursor)?.to_ascii_lowercase();
    candidates.retain(|item| item.label.to_ascii_lowercase().contains(&typed));
    let is_prefix_match = |item: &Completion| item.label.to_ascii_lowercase().starts_with(&typed);
    let (mut items, substring_matches): (Vec<_>, Vec<_>) = candidates.into_iter().partition(is_prefix_match);
    items.extend(substring_matches);
    let range = document_start + context.word_range.start..document_start + context.word_range.end;
    (!items.is_empty()).then_some(Completions { range, items })
}

/// Returns a completion for each key that is valid at the cursor and that the enclosing mapping does not have yet.
fn complete_keys(text: &str, context: &CursorContext) -> Vec<Completion> {
    let is_absent = |name: &str| context.siblings.iter().all(|sibling| sibling != name);
    if let Some(file) = broker_key::config_file_at(&context.path) {
        let all_keys =
            broker_key::key_table_for_file(text).into_iter().flat_map(|table| broker_key::settable_keys(table, file));
        let available = all_keys.filter(|key| is_absent(key.name));
        return available.map(|key| config_key_completion(&key, context)).collect();
    }
    let fields = nested_fields_at(ROOT, &context.path).unwrap_or(&[]);
    let absent_fields = iter_fields(fields).filter(|field| is_absent(field.name));
    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    absent_fields.map(|field| field_completion(field, context, newline)).collect()
}

fn config_key_completion(key: &Key, context: &CursorContext) -> Completion {
    let default = broker_key::default_value(key).map_or_else(String::new, |default| format!(" = {default}"));
    Completion {
        label: key.name.to_owned(),
        insert: format!("{}{}", key.name, if context.has_colon { "" } else { ": " }),
        kind: "key",
        detail: format!("{}{default}", broker_key::type_name(key)),
        doc: "",
        doc_zh: "",
    }
}

/// Returns the completion for a field's key. For a mapping or list, the inserted text also starts its first child line.
fn field_completion(field: &'static Field, context: &CursorContext, newline: &str) -> Completion {
    let indent = " ".repeat(context.column + 2);
    let suffix = match &field.kind {
        _ if context.has_colon => String::new(),
        Kind::Section(_) | Kind::TextMap { .. } | Kind::Amounts { .. } | Kind::Settings(_) | Kind::Table { .. } => {
            format!(":{newline}{indent}")
        }
        // Lists of mappings or of strings.
        Kind::Rows(_) | Kind::Named { .. } | Kind::Texts(_) | Kind::Names(_) => format!(":{newline}{indent}- "),
        _ => ": ".to_owned(),
    };
    Completion {
        label: field.name.to_owned(),
        insert: format!("{}{suffix}", field.name),
        kind: "key",
        detail: field.kind.expected().trim_start_matches("a ").trim_start_matches("an ").to_owned(),
        doc: field.doc,
        doc_zh: field.doc_zh,
    }
}

fn complete_values(text: &str, context: &CursorContext, key: &str) -> Vec<Completion> {
    let choices: Vec<String> = if let Some(file) = broker_key::config_file_at(&context.path) {
        let broker_key_info = broker_key::key_table_for_file(text).and_then(|table| table.key(file, key));
        broker_key_info.iter().flat_map(broker_key::allowed_values).map(str::to_owned).collect()
    } else {
        let field = nested_fields_at(ROOT, &context.path).and_then(|fields| find(fields, key));
        field.map_or_default(|field| allowed_values(field, context))
    };
    let follows_colon = text.get(..context.word_range.start).is_some_and(|before| before.ends_with(':'));
    let separator = if follows_colon { " " } else { "" };
    choices.into_iter().map(|value| value_completion(value, separator)).collect()
}

/// Returns the values to suggest for an enum, a boolean, or the top-level `version`. Other fields have none.
fn allowed_values(field: &Field, context: &CursorContext) -> Vec<String> {
    match &field.kind {
        Kind::Choice { words: choices, .. } => choices.iter().map(|choice| (*choice).to_owned()).collect(),
        Kind::Switch(_) | Kind::OptionalSwitch => vec!["true".to_owned(), "false".to_owned()],
        _ if field.name == "version" && context.path.is_empty() => {
            Table::all().map(|table| table.version().to_string()).collect()
        }
        _ => Vec::new(),
    }
}

fn value_completion(value: String, separator: &str) -> Completion {
    let insert = format!("{separator}{value}");
    Completion { label: value, insert, kind: "value", detail: String::new(), doc: "", doc_zh: "" }
}
