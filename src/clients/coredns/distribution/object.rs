//! Helpers that build Kubernetes objects as YAML.

use crate::yaml::{Node, Value, write};
pub(super) use crate::yaml::{list, mapping};

/// Joins lines into one string value.
pub(super) fn multiline_string(lines: &[String]) -> Value {
    lines.iter().flat_map(|line| [line, "\n"]).collect::<String>().into()
}

pub(super) fn to_yaml_document(value: Value) -> String {
    write::document(&Node::generated(value))
}

/// Builds a Kubernetes object. `extra_field` is the key and value of its content, such as `data` or `spec`.
pub(super) fn object(
    api_version: &str,
    kind: &str,
    (namespace, name): (&str, &str),
    extra_field: (&str, Value),
) -> Value {
    let metadata = mapping([("name", name.into()), ("namespace", namespace.into())]);
    mapping([("apiVersion", api_version.into()), ("kind", kind.into()), ("metadata", metadata), extra_field])
}

/// Returns a ConfigMap in kube-system with one key.
pub(super) fn config_map(name: &str, key: &str, text: Value) -> Value {
    let data = mapping([(key, text)]);
    object("v1", "ConfigMap", ("kube-system", name), ("data", data))
}
