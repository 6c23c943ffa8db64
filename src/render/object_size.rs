//! Reports rendered objects that are too large for the API server or for etcd.

use super::patch;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::render::Rendered;
use crate::yaml::{Node, Value};

/// The default of etcd's `--max-request-bytes`: 1.5 MiB.
const ETCD_LIMIT_BYTES: usize = 1536 * 1024;

/// The API server's limit for the data of one ConfigMap.
const CONFIG_MAP_LIMIT_BYTES: usize = 1024 * 1024;

/// Checks the size of the rendered objects, after the user's patches are applied.
///
/// # Diagnostics
/// RMQ023: an error for an object that is certainly too large, and a warning for one that is too large only as YAML.
pub(super) fn check(objects: &[Rendered]) -> Diagnostics {
    // An object whose YAML is below the smaller limit always fits, so it is not parsed.
    objects.iter().filter(|object| object.text.len() > CONFIG_MAP_LIMIT_BYTES).filter_map(check_object_size).collect()
}

/// Returns an error if the stored object would exceed its size limit, and a warning if only its YAML exceeds the etcd
/// limit. Returns `None` if the object fits or cannot be parsed.
fn check_object_size(object: &Rendered) -> Option<Diagnostic> {
    let tree = patch::parse_without_locations(&object.text)?;
    let name = format!("{}/{}", object.kind, object.name);
    let config_map_data = if object.kind == "ConfigMap" { tree.get("data").and_then(Node::as_mapping) } else { None };
    let (size, limit) = match config_map_data {
        Some(data) => {
            (data.iter().filter_map(|entry| entry.value.as_str()).map(str::len).sum(), CONFIG_MAP_LIMIT_BYTES)
        }
        None => (stored_size(&tree), ETCD_LIMIT_BYTES),
    };
    let diagnostic = if size > limit {
        let message =
            msg!("`{}` is too large to store: it is at least {} bytes, and the limit is {}", name, size, limit);
        Diagnostic::error(code::CONFIG_TOO_LARGE, message)
    } else if object.text.len() > ETCD_LIMIT_BYTES {
        let message = msg!(
            "`{}` is close to the etcd size limit: it is at least {} bytes, and the limit is {}",
            name,
            size,
            limit
        );
        Diagnostic::warning(code::CONFIG_TOO_LARGE, message)
    } else {
        return None;
    };
    let help = if object.component.role() == Some(Role::Topics) {
        "declare fewer topics and consumer groups, and create the others with `mqadmin`"
    } else {
        "move large values out of this object, for example into a volume"
    };
    Some(diagnostic.help(help))
}

/// Returns a lower bound of a node's size in bytes when stored as protobuf. Each string adds a tag and a length byte.
fn stored_size(node: &Node) -> usize {
    match &node.value {
        Value::String(text) => text.len() + 2,
        Value::Sequence(items) => items.iter().map(stored_size).sum(),
        Value::Mapping(fields) => fields.iter().map(|entry| stored_size(&entry.value)).sum(),
        _ => 0,
    }
}
