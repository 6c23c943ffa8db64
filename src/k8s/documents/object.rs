//! The Kubernetes objects in a document: the document itself, or the items of a list.

use std::fmt;

use serde::Serialize;

use crate::diagnostic::{Message, msg};
use crate::yaml::{FieldPath, Node};

/// The fields that identify an object to the API server.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Identity {
    /// The object's `apiVersion`.
    pub(crate) api_version: String,
    /// The object's `kind`.
    pub(crate) kind: String,
    /// The namespace, if the object specifies one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) namespace: Option<String>,
    /// The name. It is empty if the API server generates it.
    pub name: String,
}

/// One object of a document.
#[derive(Clone, Debug)]
pub struct Object<'a> {
    /// The object's identity.
    pub(crate) identity: Identity,
    /// The object's path in its document: the root, or a list item.
    pub path: FieldPath,
    /// The parsed object.
    pub(crate) node: &'a Node,
}

/// Returns the objects of a document, in order.
///
/// As in Kubernetes, any mapping with an `items` list is a list of objects, regardless of its kind.
pub fn objects(document: &Node) -> Vec<Object<'_>> {
    let mut objects = Vec::new();
    let mut stack = vec![(document, FieldPath::root())];
    while let Some((node, path)) = stack.pop() {
        match node.get("items").and_then(Node::as_sequence) {
            Some(items) => {
                // Push in reverse, so that the items are popped in order.
                let items = items.iter().enumerate().rev();
                stack.extend(items.map(|(index, item)| (item, path.clone().key("items").index(index))));
            }
            None if node.as_mapping().is_some() => {
                objects.push(Object { identity: Identity::from_object(node), path, node });
            }
            None => {}
        }
    }
    objects
}

impl Identity {
    /// Reads the identity of an object.
    pub(crate) fn from_object(object: &Node) -> Self {
        let metadata = object.get("metadata");
        let text = |node: Option<&Node>| node.and_then(Node::as_str).map(str::to_owned);
        Self {
            api_version: text(object.get("apiVersion")).unwrap_or_default(),
            kind: text(object.get("kind")).unwrap_or_default(),
            namespace: text(metadata.and_then(|metadata| metadata.get("namespace"))),
            name: text(metadata.and_then(|metadata| metadata.get("name"))).unwrap_or_default(),
        }
    }

    /// Returns the identity as one string, for use as part of a longer key.
    pub(crate) fn key(&self) -> String {
        // No real namespace contains a line break, so `None` stays distinct from an empty namespace.
        let namespace = self.namespace.as_deref().unwrap_or("\n");
        [&self.api_version, &self.kind, namespace, &self.name].join("\n")
    }

    /// Returns true if the object has this API group and kind, in any version.
    pub(crate) fn is_kind(&self, group: &str, kind: &str) -> bool {
        self.kind == kind && self.group() == group
    }

    /// Returns the API group; empty for the core group.
    pub(crate) fn group(&self) -> &str {
        self.api_version.split_once('/').map_or("", |(group, _)| group)
    }
}

impl Identity {
    /// Returns the same text as `Display`, as a translatable message.
    pub(crate) fn to_message(&self) -> Message {
        if !self.kind.is_empty() {
            return self.to_string().into();
        }
        match &self.namespace {
            Some(namespace) => msg!("object without a kind {}", format!("{namespace}/{}", self.name)),
            None if self.name.is_empty() => msg!("object without a kind"),
            None => msg!("object without a kind {}", self.name),
        }
    }
}

impl fmt::Display for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if self.kind.is_empty() { "object without a kind" } else { &self.kind };
        match &self.namespace {
            Some(namespace) => write!(f, "{kind} {namespace}/{}", self.name),
            None if self.name.is_empty() => f.write_str(kind),
            None => write!(f, "{kind} {}", self.name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns `IDENTITY@PATH` for each object in a JSON document. The path of the root object is empty.
    fn describe_objects(json: &str) -> Vec<String> {
        let node: Node = serde_json::from_str(json).unwrap();
        objects(&node).iter().map(|object| format!("{}@{}", object.identity, object.path)).collect()
    }

    /// Each expected entry is `IDENTITY@PATH`. The path of the root object is empty.
    #[test]
    fn nested_lists_are_flattened() {
        for (json, want) in [
            ("null", &[][..]),
            (r#""text""#, &[]),
            (r#"{"kind": "Service", "metadata": {"name": "a", "namespace": "n"}}"#, &["Service n/a@"]),
            (r#"{"kind": "List", "items": []}"#, &[]),
            (r#"{"items": [{"kind": "A"}, 1, {"items": [{"kind": "B"}]}]}"#, &["A@items[0]", "B@items[2].items[0]"]),
            (r#"{"metadata": 1}"#, &["object without a kind@"]),
        ] {
            assert_eq!(describe_objects(json), want, "{json}");
        }
    }
}
