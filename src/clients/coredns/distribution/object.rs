//! Objects of Kubernetes, written by the writer of all YAML here.

use crate::yaml::{Node, Value, write};
pub(super) use crate::yaml::{list, mapping};

/// Returns lines as one text.
pub(super) fn lines(lines: &[String]) -> Value {
    lines.iter().flat_map(|line| [line, "\n"]).collect::<String>().into()
}

pub(super) fn document(value: Value) -> String {
    write::document(&Node::generated(value))
}

/// Returns an object with one more field.
pub(super) fn object(api_version: &str, kind: &str, (namespace, name): (&str, &str), field: (&str, Value)) -> Value {
    let metadata = mapping([("name", name.into()), ("namespace", namespace.into())]);
    mapping([("apiVersion", api_version.into()), ("kind", kind.into()), ("metadata", metadata), field])
}

/// Returns a `ConfigMap` of kube-system with one key.
pub(super) fn config_map(name: &str, key: &str, text: Value) -> Value {
    let data = mapping([(key, text)]);
    object("v1", "ConfigMap", ("kube-system", name), ("data", data))
}
