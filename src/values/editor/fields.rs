//! Exports the definitions of all values fields as serializable data, from which the web UI builds its form.

use serde::Serialize;

use crate::values::ROOT;
use crate::values::schema::{Field, Fields, Kind, default, iter_fields};
use crate::yaml::Value;

/// The description, type and constraints of a values field, for the web UI's form.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FieldInfo {
    /// The field's key in the values file.
    pub name: &'static str,
    /// The name of the field's type, such as `number` or `section`.
    pub r#type: &'static str,
    /// The description, in English.
    pub(crate) doc: &'static str,
    /// The description, in Chinese.
    pub doc_zh: &'static str,
    /// The default, if the field has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default: Option<Value>,
    /// The minimum of an integer field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min: Option<i64>,
    /// The maximum of an integer field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<i64>,
    /// The allowed values of an enum field.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub(crate) words: &'static [&'static str],
    /// The regular expression that a string must match.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) pattern: Option<&'static str>,
    /// Whether the empty string is allowed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) empty_allowed: bool,
    /// Whether the field is required.
    pub(crate) required: bool,
    /// Whether the value is a secret and must be masked.
    pub(crate) secret: bool,
    /// The nested fields of a section, or of each item of a list or map.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<FieldInfo>,
}

/// Returns the metadata of every values field, in definition order.
pub fn fields() -> Vec<FieldInfo> {
    describe_fields(ROOT)
}

fn describe_fields(fields: Fields) -> Vec<FieldInfo> {
    iter_fields(fields).map(describe_field).collect()
}

fn describe_field(field: &'static Field) -> FieldInfo {
    let kind = &field.kind;
    let (min, max) = match kind {
        Kind::Number { min, max, .. } => (Some(*min), Some(*max)),
        _ => (None, None),
    };
    let pattern = match kind {
        Kind::Text { format, .. } | Kind::Amount { format, .. } | Kind::Texts(format) | Kind::Names(format) => {
            format.pattern
        }
        _ => None,
    };
    FieldInfo {
        name: field.name,
        r#type: kind_name(kind),
        doc: field.doc,
        doc_zh: field.doc_zh,
        default: default(kind),
        min,
        max,
        words: if let Kind::Choice { words, .. } = kind { words } else { &[] },
        pattern,
        empty_allowed: matches!(kind, Kind::Text { default: Some(""), .. }),
        required: kind.is_required(),
        secret: field.secret,
        fields: kind.nested_fields().map_or_default(describe_fields),
    }
}

/// Returns the identifier by which the web UI recognizes a field type.
fn kind_name(kind: &Kind) -> &'static str {
    match kind {
        Kind::Section(_) => "section",
        Kind::Switch(_) | Kind::OptionalSwitch => "switch",
        Kind::Number { .. } => "number",
        Kind::Text { .. } => "text",
        Kind::Amount { .. } => "amount",
        Kind::Choice { .. } => "choice",
        Kind::Texts(_) | Kind::Names(_) => "texts",
        Kind::TextMap { .. } => "textMap",
        Kind::Amounts { .. } => "amounts",
        Kind::Settings(_) => "settings",
        Kind::Rows(_) => "rows",
        Kind::Named { .. } => "named",
        Kind::Table { .. } => "table",
        Kind::Tree => "tree",
        Kind::Any => "any",
        Kind::Object(_) => "object",
        Kind::Objects(_) => "objects",
    }
}
