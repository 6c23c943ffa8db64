//! Generates a JSON Schema (draft 7) from the field definitions, for editors.

use super::field::{Field, Fields, Kind, iter_fields};
use super::format::Format;
use super::quoted;
use crate::i18n::Language;
use crate::yaml::{Value, list, mapping};

/// The members of a JSON object, in order. Null members are omitted from the output.
type JsonMembers = Vec<(&'static str, Value)>;

/// Returns the JSON Schema for `fields`, with descriptions in the given language. The output is deterministic.
///
/// The schema accepts everything that [`read`](super::read) accepts. It does not check Kubernetes types, or formats
/// that have no pattern; only `rmq` checks those. `null` means unset.
pub(crate) fn schema(fields: Fields, title: &str, description: &str, language: Language) -> String {
    let draft = "http://json-schema.org/draft-07/schema#".into();
    let mut root = vec![("$schema", draft), ("title", title.into()), ("description", description.into())];
    root.extend(section_schema(fields, string_array(&["object", "null"]), language));
    serde_json::to_string_pretty(&mapping(root)).unwrap_or_default() + "\n"
}

fn string_array(names: &[&str]) -> Value {
    list(names.iter().map(|name| Value::from(*name)))
}

/// Returns the schema of a mapping with these fields. `section_types` is the value of the schema's `type` keyword.
fn section_schema(fields: Fields, section_types: Value, language: Language) -> JsonMembers {
    let required: Vec<&str> =
        iter_fields(fields).filter(|field| field.kind.is_required()).map(|field| field.name).collect();
    vec![
        ("type", section_types),
        ("required", if required.is_empty() { Value::Null } else { string_array(&required) }),
        ("additionalProperties", false.into()),
        ("properties", mapping(iter_fields(fields).map(|field| (field.name, property_schema(field, language))))),
    ]
}

fn property_schema(field: &Field, language: Language) -> Value {
    let mut members = vec![("description", language.doc(field).into())];
    members.extend(kind_constraints(&field.kind, language));
    members.push(("default", default(&field.kind).unwrap_or(Value::Null)));
    mapping(members)
}

/// Returns the JSON Schema keywords, such as `type` and `pattern`, that restrict a field of this kind.
fn kind_constraints(kind: &Kind, language: Language) -> JsonMembers {
    match kind {
        Kind::Section(fields) => section_schema(fields, string_array(&["object", "null"]), language),
        // Editors must accept whatever `rmq` accepts, including quoted booleans and numbers. `pattern` applies only to
        // strings, and the bounds only to numbers.
        Kind::Switch(_) | Kind::OptionalSwitch => {
            vec![("type", string_array(&["boolean", "string", "null"])), ("pattern", quoted::BOOLEAN_PATTERN.into())]
        }
        Kind::Number { min, max, .. } => vec![
            ("type", string_array(&["integer", "string", "null"])),
            ("pattern", quoted::INTEGER_PATTERN.into()),
            ("minimum", (*min).into()),
            ("maximum", (*max).into()),
        ],
        // The last argument of `string_schema` allows the empty string, which is valid only if it is the default.
        Kind::Text { default, format } => string_schema(&["string", "null"], format, *default == Some("")),
        Kind::Amount { format, .. } => string_schema(&["string", "number", "null"], format, false),
        Kind::Choice { words: choices, .. } => {
            vec![("enum", list(choices.iter().map(|choice| Value::from(*choice)).chain([Value::Null])))]
        }
        Kind::Texts(format) => array_schema(string_schema(&["string"], format, false)),
        Kind::Names(format) => {
            let entry = vec![("type", string_array(&["object", "null"])), ("additionalProperties", false.into())];
            list_or_map_schema(format, string_schema(&["string"], format, false), entry)
        }
        Kind::TextMap { key, value } => map_schema(key, string_schema(&["string", "null"], value, false)),
        Kind::Amounts { key, value, .. } => map_schema(key, string_schema(&["string", "number", "null"], value, false)),
        Kind::Settings(key) => map_schema(key, vec![("type", string_array(&["string", "number", "boolean", "null"]))]),
        Kind::Rows(fields) => array_schema(section_schema(fields, "object".into(), language)),
        Kind::Named { key, fields } => {
            let mut entry = section_schema(fields, string_array(&["object", "null"]), language);
            entry.retain(|(keyword, _)| *keyword != "required");
            list_or_map_schema(key, section_schema(fields, "object".into(), language), entry)
        }
        Kind::Table { key, fields } => {
            map_schema(key, section_schema(fields, string_array(&["object", "null"]), language))
        }
        Kind::Object(_) | Kind::Tree => vec![("type", string_array(&["object", "null"]))],
        Kind::Any => Vec::new(),
        Kind::Objects(_) => array_schema(vec![("type", "object".into())]),
    }
}

/// Returns the `type` and `pattern` keywords for a string in `format`. If `allow_empty`, the pattern also matches `""`.
fn string_schema(type_names: &[&str], format: &Format, allow_empty: bool) -> JsonMembers {
    let empty = if allow_empty { "^$|" } else { "" };
    let pattern = format.pattern.map_or(Value::Null, |pattern| format!("{empty}{pattern}").into());
    vec![("type", string_array(type_names)), ("pattern", pattern)]
}

fn array_schema(item_schema: JsonMembers) -> JsonMembers {
    vec![("type", string_array(&["array", "null"])), ("items", mapping(item_schema))]
}

fn map_schema(key_format: &Format, value_schema: JsonMembers) -> JsonMembers {
    let names = key_format.pattern.map_or(Value::Null, |pattern| mapping([("pattern", pattern.into())]));
    vec![
        ("type", string_array(&["object", "null"])),
        ("propertyNames", names),
        ("additionalProperties", mapping(value_schema)),
    ]
}

fn list_or_map_schema(key_format: &Format, item_schema: JsonMembers, value_schema: JsonMembers) -> JsonMembers {
    // Each keyword applies to only one of the two types.
    let mut members = map_schema(key_format, value_schema);
    members.extend(array_schema(item_schema));
    members.push(("type", string_array(&["array", "object", "null"])));
    members
}

/// Returns the default of a field, if it has one. A section has no default, because each of its fields has its own.
pub fn default(kind: &Kind) -> Option<Value> {
    match kind {
        Kind::Section(_) | Kind::Any | Kind::OptionalSwitch => None,
        Kind::Switch(default) => Some((*default).into()),
        Kind::Number { default, .. } => default.map(Value::from),
        Kind::Text { default, .. } => default.map(Value::from),
        Kind::Amount { default, .. } | Kind::Choice { default, .. } => Some((*default).into()),
        Kind::Texts(_) | Kind::Names(_) | Kind::Rows(_) | Kind::Named { .. } | Kind::Objects(_) => {
            Some(Value::Sequence(Vec::new()))
        }
        Kind::TextMap { .. } | Kind::Settings(_) | Kind::Table { .. } | Kind::Object(_) | Kind::Tree => {
            Some(mapping::<&str>([]))
        }
        Kind::Amounts { default, .. } => {
            Some(mapping(default.iter().map(|(name, amount)| (*name, Value::from(*amount)))))
        }
    }
}
