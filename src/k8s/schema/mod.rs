//! Validates Kubernetes objects against the API schema, reporting unknown fields and values of the wrong type.
//!
//! The schema is a table that `tests/typed` generates from the `k8s-openapi` types. Linking those types directly would
//! take up a fifth of the browser's WebAssembly module.
//!
//! **Invariant:** this module checks only field names and types, and skips an object's `status`. Lint rules check
//! required fields, quantity syntax and port ranges. Only `unquote` modifies its input.

mod fragment;
mod scalar;
#[cfg(test)]
mod tests;
mod types;
mod walk;

pub use fragment::Fragment;
pub(crate) use walk::unquote;

use crate::diagnostic::Diagnostics;
use crate::yaml::Node;

/// Checks an object against the type of its `apiVersion` and `kind`.
///
/// An object of an unknown kind, such as a custom resource, yields no diagnostics. In a `List`, as printed by
/// `kubectl get -o yaml`, every item is checked.
///
/// # Diagnostics
///
/// Reports every `unknown-field` and `wrong-field-type` in the object, and `unchecked-object` if it has more than
/// 10,000 list items.
pub fn check(object: &Node) -> Diagnostics {
    if api_version_and_kind(object) != Some(("v1", "List")) {
        return check_object(object, "");
    }
    let mut findings = Diagnostics::new();
    for (index, item) in object.items("items").iter().enumerate() {
        findings.extend(check_object(item, &format!("items[{index}]")));
    }
    findings
}

/// Checks a Kubernetes type that is embedded in values at `path`.
///
/// # Diagnostics
///
/// Reports the same diagnostics as [`check`].
pub(crate) fn check_fragment(node: &Node, fragment: Fragment, path: &str) -> Diagnostics {
    walk::check(node, fragment.as_str(), path, format!("`{path}`"))
}

/// Returns true if the built-in schema has a type for this `apiVersion` and `kind`, so that [`check`] can validate it.
pub fn knows(api_version: &str, kind: &str) -> bool {
    types::type_of_kind(api_version, kind).is_some()
}

/// Returns the type of a field of a Kubernetes type, such as `[]Container`.
pub(crate) fn field_type(type_name: &str, field: &str) -> Option<&'static str> {
    types::fields(type_name)?.iter().find(|(name, _)| *name == field).map(|(_, field_type)| *field_type)
}

fn check_object(object: &Node, path: &str) -> Diagnostics {
    let Some((api_version, kind)) = api_version_and_kind(object) else { return Diagnostics::new() };
    let Some(type_name) = types::type_of_kind(api_version, kind) else { return Diagnostics::new() };
    let name = object.get_path(&["metadata", "name"]).and_then(Node::as_str);
    walk::check(object, type_name, path, name.map_or_else(|| kind.to_owned(), |name| format!("{kind} `{name}`")))
}

fn api_version_and_kind(object: &Node) -> Option<(&str, &str)> {
    let api_version = object.get("apiVersion").and_then(Node::as_str);
    let kind = object.get("kind").and_then(Node::as_str);
    api_version.zip(kind)
}
