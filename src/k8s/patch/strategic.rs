//! Strategic merge patches, as in `kubectl patch`.
//!
//! The merge keys of lists come from `x-kubernetes-patch-merge-key` in the Kubernetes API. `MERGE_KEYS` covers the
//! objects that `rmq` renders, and a test compares it with `k8s-openapi`. The merge implementation in `k8s-openapi` is
//! not used: it cannot delete fields, and would make the browser's WebAssembly module a fifth larger.

use crate::diagnostic::{Message, msg};
use std::collections::BTreeSet;

use super::merge::{PatchError, clone_mapping_or_empty, set_field};
use crate::yaml::{Mapping, Node, Value};

const CONTAINER_LIST_FIELDS: [&str; 3] = ["containers", "initContainers", "ephemeralContainers"];

/// The lists that are merged by key, as (parent field, list field, merge key).
/// An empty parent field means the top level of the object.
const MERGE_KEYS: &[(&str, &str, &str)] = &[
    ("", "imagePullSecrets", "name"),
    ("", "secrets", "name"),
    ("metadata", "ownerReferences", "uid"),
    ("spec", "containers", "name"),
    ("spec", "ephemeralContainers", "name"),
    ("spec", "evictionResponders", "name"),
    ("spec", "hostAliases", "ip"),
    ("spec", "imagePullSecrets", "name"),
    ("spec", "initContainers", "name"),
    ("spec", "ports", "port"),
    ("spec", "resourceClaims", "name"),
    ("spec", "schedulingGates", "name"),
    ("spec", "topologySpreadConstraints", "topologyKey"),
    ("spec", "volumes", "name"),
];

/// The lists in a container that merge by key, as (list field, merge key).
const CONTAINER_MERGE_KEYS: &[(&str, &str)] =
    &[("env", "name"), ("ports", "containerPort"), ("volumeDevices", "devicePath"), ("volumeMounts", "mountPath")];

/// The key of a patch directive.
const DIRECTIVE_KEY: &str = "$patch";

/// Applies a strategic merge patch.
pub(super) fn merge(object: &Node, patch: &Node) -> Result<Node, PatchError> {
    let api_version = object.get("apiVersion").and_then(Node::as_str).unwrap_or_default();
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    // The core group has no name, and the other built-in groups have no dot, as in `apps`, or end in `.k8s.io`.
    let is_built_in = !group.contains('.') || group.ends_with(".k8s.io");
    let merger = Merger { is_built_in, kind: object.get("kind").and_then(Node::as_str).unwrap_or_default() };
    if parse_directive(patch)? == Some(Directive::Delete) {
        return Err(PatchError {
            location: patch.location,
            reason: "it would delete the whole object".into(),
            help: "disable the component that the object belongs to",
        });
    }
    // The root has neither a field name nor a parent field.
    let patched = merger.merge_value(Some(object), patch, "", "")?;
    Ok(patched.unwrap_or_else(|| object.clone()))
}

/// Applies a strategic merge patch to one object, whose `kind` selects the merge rules.
struct Merger<'a> {
    kind: &'a str,
    /// False for a custom resource. Its lists have no known merge keys, so they are replaced.
    is_built_in: bool,
}

impl Merger<'_> {
    /// Returns the new value of a field or item; `None` if the patch deletes it.
    /// `field` is the key that holds the value, and `parent_field` is the key above it. Both are empty at the root.
    fn merge_value(
        &self,
        old: Option<&Node>,
        patch: &Node,
        parent_field: &str,
        field: &str,
    ) -> Result<Option<Node>, PatchError> {
        match &patch.value {
            Value::Null => Ok(None),
            // The selector of a PodDisruptionBudget is the only mapping that Kubernetes replaces instead of merging.
            Value::Mapping(_) if (self.kind, parent_field, field) == ("PodDisruptionBudget", "spec", "selector") => {
                self.merge_mapping(None, patch, field).map(Some)
            }
            Value::Mapping(_) => self.merge_mapping(old, patch, field).map(Some),
            Value::Sequence(_) => self.merge_list(old, patch, parent_field, field).map(Some),
            _ => Ok(Some(patch.clone())),
        }
    }

    /// Merges the entries of `patch` into the mapping `old`, which is the value of the key `field`.
    /// `$patch: replace` discards the old entries first, and `$patch: delete` gives an empty mapping.
    fn merge_mapping(&self, old: Option<&Node>, patch: &Node, field: &str) -> Result<Node, PatchError> {
        let mut new = match parse_directive(patch)? {
            Some(Directive::Delete) => return Ok(Node { value: Mapping::new().into(), location: patch.location }),
            Some(Directive::Replace) => Mapping::new(),
            None => clone_mapping_or_empty(old),
        };
        for change in patch.as_mapping().into_iter().flatten().filter(|change| change.key != DIRECTIVE_KEY) {
            let before = new.get(&change.key).map(|entry| &entry.value);
            let after = self.merge_value(before, &change.value, field, &change.key)?;
            if let Some(value) = after {
                set_field(&mut new, change, value);
            } else {
                new.remove(&change.key);
            }
        }
        Ok(Node { value: new.into(), location: old.map_or(patch.location, |old| old.location) })
    }

    /// Merges each list item in `patch` with the item in `old` that has the same merge key value.
    /// `field` is the list's key, and `parent_field` is the key above it. A list without a merge key is replaced.
    fn merge_list(
        &self,
        old: Option<&Node>,
        patch: &Node,
        parent_field: &str,
        field: &str,
    ) -> Result<Node, PatchError> {
        let items = patch.as_sequence().unwrap_or_default();
        let Some(key) = self.list_merge_key(parent_field, field) else { return replace_list(patch, items, field) };
        let mut existing = old.and_then(Node::as_sequence).unwrap_or_default();
        let mut changes = Vec::new();
        for item in items {
            // An item with nothing but `$patch: replace` empties the list.
            let has_one_key = item.as_mapping().is_some_and(|fields| fields.len() == 1);
            if has_one_key && parse_directive(item)? == Some(Directive::Replace) {
                existing = &[];
            } else {
                changes.push(item);
            }
        }
        let (mut patched, mut patched_indexes) = (Vec::new(), BTreeSet::new());
        for item in changes {
            let Some(key_value) = item.get(key) else {
                let reason = msg!("an item of `{}` is missing the merge key `{}`", field, key);
                return Err(PatchError { location: item.location, reason, help: "add the merge key to the item" });
            };
            let position = existing
                .iter()
                .position(|old_item| old_item.get(key).is_some_and(|old_key| old_key.is_same(key_value)));
            if parse_directive(item)? != Some(Directive::Delete) {
                let old_item = position.and_then(|position| existing.get(position));
                if let Some(merged_item) = self.merge_value(old_item, item, field, field)? {
                    patched.push((position, merged_item));
                }
            }
            patched_indexes.extend(position);
        }
        let new = order_merged_items(existing, patched, &patched_indexes);
        Ok(Node { value: new.into(), location: old.map_or(patch.location, |old| old.location) })
    }

    /// Returns the field that identifies the items of the list `field`, or `None` if a patch replaces the whole list.
    fn list_merge_key(&self, parent_field: &str, field: &str) -> Option<&'static str> {
        if !self.is_built_in {
            return None;
        }
        if CONTAINER_LIST_FIELDS.contains(&parent_field) {
            return CONTAINER_MERGE_KEYS.iter().find(|(list, _)| *list == field).map(|(_, key)| *key);
        }
        MERGE_KEYS.iter().find(|(owner, list, _)| (*owner, *list) == (parent_field, field)).map(|(.., key)| *key)
    }
}

/// Combines the patched items with the untouched items of `existing`, in the order that Kubernetes produces. Patched
/// items keep their order from the patch. A new item is placed before the next untouched item.
///
/// `patched` pairs each item with its index in `existing`, or with `None` if the item is new.
/// `patched_indexes` holds the indexes in `existing` of all items that the patch changes or deletes.
fn order_merged_items(
    existing: &[Node],
    patched: Vec<(Option<usize>, Node)>,
    patched_indexes: &BTreeSet<usize>,
) -> Vec<Node> {
    let mut untouched =
        existing.iter().enumerate().filter(|(position, _)| !patched_indexes.contains(position)).peekable();
    let mut merged = Vec::with_capacity(existing.len() + patched.len());
    for (old_index, item) in patched {
        // First add the untouched items that preceded this item in `existing`.
        while let Some((_, earlier)) = untouched.next_if(|(index, _)| old_index.is_some_and(|old| *index < old)) {
            merged.push(earlier.clone());
        }
        merged.push(item);
    }
    merged.extend(untouched.map(|(_, item)| item.clone()));
    merged
}

/// A value of the `$patch` key that changes how a mapping or list item is merged.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Directive {
    Delete,
    Replace,
}

/// Returns the `$patch` directive of a mapping; `None` for a normal merge.
fn parse_directive(patch: &Node) -> Result<Option<Directive>, PatchError> {
    for entry in patch.as_mapping().into_iter().flatten() {
        let reject = |reason: Message, help| Err(PatchError { location: entry.key_location, reason, help });
        match (entry.key.as_str(), entry.value.as_str()) {
            (DIRECTIVE_KEY, Some("delete")) => return Ok(Some(Directive::Delete)),
            (DIRECTIVE_KEY, Some("replace")) => return Ok(Some(Directive::Replace)),
            (DIRECTIVE_KEY, Some("merge")) => return Ok(None),
            (DIRECTIVE_KEY, _) => {
                return reject("`$patch` has an invalid value".into(), "use `delete`, `replace` or `merge`");
            }
            (key, _) if key.starts_with('$') => {
                let name = key.split('/').next().unwrap_or_default();
                let reason = msg!("`{}` is not supported", name);
                return reject(reason, "use `$patch: delete` or `$patch: replace`, or `json` instead of `strategic`");
            }
            _ => {}
        }
    }
    Ok(None)
}

/// Returns `patch` as the new value of a list that has no merge key. Fails if one of its `items` uses `$patch`.
fn replace_list(patch: &Node, items: &[Node], field: &str) -> Result<Node, PatchError> {
    match items.iter().find(|item| item.get(DIRECTIVE_KEY).is_some()) {
        Some(item) => Err(PatchError {
            location: item.location,
            reason: msg!("the list `{}` has no merge key, so its items cannot use `$patch`", field),
            help: "specify the whole list, or use `json`",
        }),
        None => Ok(patch.clone()),
    }
}
