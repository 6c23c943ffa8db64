//! Looks up fields in Kubernetes objects that are parsed as JSON. An absent field yields `null`.

use serde_json::Value;

use crate::analysis::discovery::{Labels, Selector};
use crate::k8s::Quantity;
use crate::yaml::{self, Node};

/// The `null` that lookups return for an absent field.
pub(super) static ABSENT: Value = Value::Null;

/// Field access for a Kubernetes object in JSON form. An absent field yields `null` instead of an error.
pub(super) trait Lookup {
    /// Returns the field at a dot-separated path.
    fn at(&self, path: &str) -> &Value;

    /// Returns the value of a key, which may contain dots.
    fn field(&self, key: &str) -> &Value;

    /// Returns the items of the list at a path.
    fn items(&self, path: &str) -> &[Value] {
        self.at(path).as_array().map_or(&[], Vec::as_slice)
    }

    /// Returns the string at a dot-separated path.
    fn text(&self, path: &str) -> Option<&str> {
        self.at(path).as_str()
    }

    /// Returns an annotation of an object.
    fn annotation(&self, key: &str) -> Option<&str> {
        self.at("metadata.annotations").field(key).as_str()
    }

    /// Returns the Pod spec of a workload or of a bare Pod.
    fn pod_spec(&self) -> &Value {
        self.at(if self.text("kind") == Some("Pod") { "spec" } else { "spec.template.spec" })
    }
}

impl Lookup for Value {
    fn at(&self, path: &str) -> &Value {
        path.split('.').fold(self, Self::field)
    }

    fn field(&self, key: &str) -> &Value {
        self.get(key).unwrap_or(&ABSENT)
    }
}

/// Returns a string, number or boolean as text.
pub(super) fn scalar_to_string(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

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

/// Reads a Kubernetes quantity, in thousandths.
pub(super) fn milli(value: &Value) -> Option<u64> {
    Some(Quantity::parse(&scalar_to_string(value)?)?.milli())
}
