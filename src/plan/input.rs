//! Reads the objects of manifests one by one, and normalizes them for comparison.

use serde_json::Value;

use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{SourceId, Sources};
use crate::k8s::documents::{self, Document, Identity};
use crate::yaml::{self, Node};

/// Calls `visit` with each object in `files` and the document that contains it. Lists are expanded to their items.
pub(super) fn for_each_object(
    sources: &Sources,
    files: &[SourceId],
    visit: &mut dyn FnMut(&Document<'_>, Node),
) -> Result<(), Diagnostics> {
    for file in files {
        for document in documents::split(*file, sources.text(*file))? {
            for object in flatten_lists(document.read()?) {
                visit(&document, object);
            }
        }
    }
    Ok(())
}

pub(super) fn remove_status(object: &mut Node) {
    if let yaml::Value::Mapping(fields) = &mut object.value {
        fields.remove("status");
    }
}

/// Returns the objects of a document without copying them. The document may be a `List`, which may contain more lists.
fn flatten_lists(document: Node) -> Vec<Node> {
    let (mut objects, mut pending) = (Vec::new(), vec![document]);
    while let Some(mut node) = pending.pop() {
        let yaml::Value::Mapping(fields) = &mut node.value else { continue };
        match fields.get_mut("items").map(|entry| &mut entry.value.value) {
            Some(yaml::Value::Sequence(items)) => pending.extend(items.drain(..).rev()),
            _ => objects.push(node),
        }
    }
    objects
}

/// Returns an object as compact JSON, without its status.
pub(super) fn comparable_json(identity: &Identity, mut object: Value) -> Box<str> {
    if let Some(fields) = object.as_object_mut() {
        fields.remove("status");
    }
    if identity.is_kind("", "Secret") {
        decode_secret(&mut object);
    }
    object.to_string().as_str().into()
}

/// Decodes `data` into `stringData`, so that a Secret compares equal whichever field it uses.
fn decode_secret(secret: &mut Value) {
    let Some(fields) = secret.as_object_mut() else { return };
    let mut remove_map =
        |key: &str| if let Some(Value::Object(map)) = fields.remove(key) { map } else { serde_json::Map::new() };
    let (mut data, string_data) = (remove_map("data"), remove_map("stringData"));
    for value in data.values_mut() {
        if let Some(text) = value.as_str().and_then(yaml::from_base64).and_then(|bytes| String::from_utf8(bytes).ok()) {
            *value = text.into();
        }
    }
    data.extend(string_data);
    fields.insert("stringData".to_owned(), data.into());
}
