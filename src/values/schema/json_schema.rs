//! The field table as a JSON schema, draft 7, for editors.

use super::field::{Field, Fields, Kind, each};
use super::format::Format;
use super::quoted;
use crate::i18n::Language;
use crate::yaml::{Value, list, mapping};

/// The members of an object, in order; those without a value are left out.
type Members = Vec<(&'static str, Value)>;

/// Returns the schema of a table, with descriptions in this language: two blanks per level, the same bytes every time.
///
/// It accepts everything that [`read`](super::read) accepts; forms without a pattern and the types of Kubernetes are
/// checked by `rmq` only. A `null` stands for a value that is not given.
pub fn schema(fields: Fields, title: &str, description: &str, language: Language) -> String {
    let draft = "http://json-schema.org/draft-07/schema#".into();
    let mut root = vec![("$schema", draft), ("title", title.into()), ("description", description.into())];
    root.extend(section(fields, types(&["object", "null"]), language));
    serde_json::to_string_pretty(&mapping(root)).unwrap_or_default() + "\n"
}

fn types(words: &[&str]) -> Value {
    list(words.iter().map(|word| Value::from(*word)))
}

fn section(fields: Fields, types_of_section: Value, language: Language) -> Members {
    let required: Vec<&str> = each(fields).filter(|field| field.kind.is_required()).map(|field| field.name).collect();
    vec![
        ("type", types_of_section),
        ("required", if required.is_empty() { Value::Null } else { types(&required) }),
        ("additionalProperties", false.into()),
        ("properties", mapping(each(fields).map(|field| (field.name, property(field, language))))),
    ]
}

fn property(field: &Field, language: Language) -> Value {
    let mut members = vec![("description", language.doc(field).into())];
    members.extend(shape(&field.kind, language));
    members.push(("default", default(&field.kind).unwrap_or(Value::Null)));
    mapping(members)
}

fn shape(kind: &Kind, language: Language) -> Members {
    match kind {
        Kind::Section(fields) => section(fields, types(&["object", "null"]), language),
        // No editor may mark what `rmq` takes, quotes included. A pattern holds for texts only, and bounds for numbers.
        Kind::Switch(_) => vec![("type", types(&["boolean", "string", "null"])), ("pattern", quoted::FLAG.into())],
        Kind::Number { min, max, .. } => vec![
            ("type", types(&["integer", "string", "null"])),
            ("pattern", quoted::NUMBER.into()),
            ("minimum", (*min).into()),
            ("maximum", (*max).into()),
        ],
        Kind::Text { default, format } => text(&["string", "null"], format, *default == Some("")),
        Kind::Amount { format, .. } => text(&["string", "number", "null"], format, false),
        Kind::Choice { words, .. } => {
            vec![("enum", list(words.iter().map(|word| Value::from(*word)).chain([Value::Null])))]
        }
        Kind::Texts(format) => array(text(&["string"], format, false)),
        Kind::TextMap { key, value } => map(key, text(&["string", "null"], value, false)),
        Kind::Amounts { key, value, .. } => map(key, text(&["string", "number", "null"], value, false)),
        Kind::Settings(key) => map(key, vec![("type", types(&["string", "number", "boolean", "null"]))]),
        Kind::Rows(fields) => array(section(fields, "object".into(), language)),
        Kind::Table { key, fields } => map(key, section(fields, types(&["object", "null"]), language)),
        Kind::Object(_) | Kind::Tree => vec![("type", types(&["object", "null"]))],
        Kind::Any => Vec::new(),
        Kind::Objects(_) => array(vec![("type", "object".into())]),
    }
}

fn text(words: &[&str], format: &Format, may_be_empty: bool) -> Members {
    let empty = if may_be_empty { "^$|" } else { "" };
    let pattern = format.pattern.map_or(Value::Null, |pattern| format!("{empty}{pattern}").into());
    vec![("type", types(words)), ("pattern", pattern)]
}

fn array(items: Members) -> Members {
    vec![("type", types(&["array", "null"])), ("items", mapping(items))]
}

fn map(key: &Format, values: Members) -> Members {
    let names = key.pattern.map_or(Value::Null, |pattern| mapping([("pattern", pattern.into())]));
    vec![("type", types(&["object", "null"])), ("propertyNames", names), ("additionalProperties", mapping(values))]
}

/// Returns the default of a field that has one of its own; that of a section is made of its fields.
pub fn default(kind: &Kind) -> Option<Value> {
    match kind {
        Kind::Section(_) | Kind::Any => None,
        Kind::Switch(default) => Some((*default).into()),
        Kind::Number { default, .. } => default.map(Value::from),
        Kind::Text { default, .. } => default.map(Value::from),
        Kind::Amount { default, .. } | Kind::Choice { default, .. } => Some((*default).into()),
        Kind::Texts(_) | Kind::Rows(_) | Kind::Objects(_) => Some(Value::Sequence(Vec::new())),
        Kind::TextMap { .. } | Kind::Settings(_) | Kind::Table { .. } | Kind::Object(_) | Kind::Tree => {
            Some(mapping::<&str>([]))
        }
        Kind::Amounts { default, .. } => {
            Some(mapping(default.iter().map(|(name, amount)| (*name, Value::from(*amount)))))
        }
    }
}
