//! Numbers and booleans in quotes: the type of the field leaves no doubt about them.

use super::field::{Fields, Kind, find};

use crate::k8s::schema;
use crate::yaml::{Node, Value, flag, whole};

/// The spellings of [`flag`], for the schema.
pub(super) const FLAG: &str =
    "^([yY]|yes|Yes|YES|[nN]|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF)$";
/// The spellings of a number, for the schema; one with a zero before it could be octal.
pub(super) const NUMBER: &str = "^(0|-?[1-9][0-9]{0,17})$";

/// Takes the quotes away from every number and boolean, as the fields of the mapping ask.
pub(crate) fn unquote(fields: Fields, mapping: &mut Node) {
    let Value::Mapping(mapping) = &mut mapping.value else { return };
    for entry in mapping {
        let Some(field) = find(fields, &entry.key) else { continue };
        match (&field.kind, &mut entry.value.value) {
            (Kind::Section(below), _) => unquote(below, &mut entry.value),
            (Kind::Rows(below), Value::Sequence(rows)) => rows.iter_mut().for_each(|row| unquote(below, row)),
            (Kind::Table { fields, .. }, Value::Mapping(rows)) => {
                rows.iter_mut().for_each(|row| unquote(fields, &mut row.value));
            }
            (Kind::Object(fragment) | Kind::Objects(fragment), _) => {
                schema::unquote(&mut entry.value, fragment.word());
            }
            (kind, value) => *value = meant(kind, value).unwrap_or_else(|| std::mem::replace(value, Value::Null)),
        }
    }
}

/// Returns the number or boolean that a text stands for in a field of this kind.
pub(super) fn meant(kind: &Kind, value: &Value) -> Option<Value> {
    let Value::String(text) = value else { return None };
    match kind {
        Kind::Switch(_) => flag(text).map(Value::Bool),
        Kind::Number { .. } => whole(text).map(Value::Int),
        _ => None,
    }
}
