//! Reads numbers, labels and selectors from Kubernetes objects that are parsed as JSON.

use serde_json::Value;

use crate::discovery::{Labels, Selector};
pub(super) use crate::k8s::json::{ABSENT, Lookup, milli, scalar_to_string};
use crate::yaml::{self, Node};

pub(super) fn to_u32(value: &Value) -> Option<u32> {
    u32::try_from(value.as_u64()?).ok()
}

/// Resolves a number or a percentage of `total`. `rounds_up` selects the rounding, because Kubernetes rounds some
/// fields up and others down.
pub(super) fn resolve_int_or_percent(value: &Value, total: u32, rounds_up: bool) -> Option<u32> {
    let Some(text) = value.as_str() else { return to_u32(value) };
    let hundredths = text.strip_suffix('%')?.parse::<u32>().ok()?.checked_mul(total)?;
    Some(if rounds_up { hundredths.div_ceil(100) } else { hundredths / 100 })
}

/// Calls `visit` with the key and value of every field, at any depth.
pub(super) fn visit_fields<'a>(value: &'a Value, visit: &mut dyn FnMut(&'a str, &'a Value)) {
    for item in value.as_array().into_iter().flatten() {
        visit_fields(item, visit);
    }
    for (key, field) in value.as_object().into_iter().flatten() {
        visit(key, field);
        visit_fields(field, visit);
    }
}

pub(super) fn parse_labels(value: &Value) -> Labels {
    let mut labels = Labels::new();
    labels.extend(
        value
            .as_object()
            .into_iter()
            .flatten()
            .filter_map(|(key, value)| Some((key.clone(), scalar_to_string(value)?))),
    );
    labels
}

/// Reads a Kubernetes `LabelSelector`.
pub(super) fn parse_selector(value: &Value) -> Selector {
    Selector::from_node(&to_node(value)).unwrap_or_default()
}

/// Converts a field for the parsers of discovery.
pub(super) fn to_node(value: &Value) -> Node {
    serde_json::from_str(&value.to_string()).unwrap_or_else(|_| Node::generated(yaml::Value::Null))
}
