//! Looks up fields in Kubernetes objects that are parsed as JSON. An absent field yields `null`.

use serde_json::Value;

use super::Quantity;

/// The `null` that lookups return for an absent field.
pub(crate) static ABSENT: Value = Value::Null;

/// Field access for a Kubernetes object in JSON form. An absent field yields `null` instead of an error.
pub(crate) trait Lookup {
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
pub(crate) fn scalar_to_string(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// Reads a Kubernetes quantity, in thousandths.
pub(crate) fn milli(value: &Value) -> Option<u64> {
    Some(Quantity::parse(&scalar_to_string(value)?)?.milli())
}
