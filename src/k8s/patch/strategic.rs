//! Strategic merge patches, as `kubectl patch` takes them.
//!
//! Which lists merge by a key, and by which, is the `x-kubernetes-patch-merge-key` of the Kubernetes API. The table here
//! holds what can stand in an object that `rmq` renders; a test compares it with the types of `k8s-openapi`, whose own
//! merge would make the module for browsers a fifth larger, and can take nothing away.

use crate::diagnostic::{Sentence, say};
use std::collections::BTreeSet;

use super::merge::{Refused, mapping, put};
use crate::yaml::{Mapping, Node, Value};

const CONTAINERS: [&str; 3] = ["containers", "initContainers", "ephemeralContainers"];

/// The field around a list, the list and the key of its items.
const KEYS: &[(&str, &str, &str)] = &[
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

/// The lists in a container and the keys of their items.
const IN_CONTAINERS: &[(&str, &str)] =
    &[("env", "name"), ("ports", "containerPort"), ("volumeDevices", "devicePath"), ("volumeMounts", "mountPath")];

/// What stands in a merge patch beside fields.
const DIRECTIVE: &str = "$patch";

/// Returns the object with the patch.
pub(super) fn merged(object: &Node, patch: &Node) -> Result<Node, Refused> {
    let group = object.get("apiVersion").and_then(Node::as_str).and_then(|version| version.split_once('/'));
    let is_built_in = group.is_none_or(|(group, _)| !group.contains('.') || group.ends_with(".k8s.io"));
    let merging = Merging { is_built_in, kind: object.get("kind").and_then(Node::as_str).unwrap_or_default() };
    if directive(patch)? == Some(Directive::Delete) {
        return Err(Refused {
            location: patch.location,
            why: "it would take the whole object away".into(),
            help: "switch the part off that the object belongs to",
        });
    }
    Ok(merging.value(Some(object), patch, "", "")?.unwrap_or_else(|| object.clone()))
}

struct Merging<'a> {
    kind: &'a str,
    /// Nobody says how the lists of a custom resource merge, so they are replaced.
    is_built_in: bool,
}

impl Merging<'_> {
    /// Returns the new value of a field or item; nothing when the patch takes it away.
    fn value(&self, old: Option<&Node>, patch: &Node, parent: &str, field: &str) -> Result<Option<Node>, Refused> {
        match &patch.value {
            Value::Null => Ok(None),
            // The one mapping that the Kubernetes API replaces as a whole.
            Value::Mapping(_) if (self.kind, parent, field) == ("PodDisruptionBudget", "spec", "selector") => {
                self.mapping(None, patch, field).map(Some)
            }
            Value::Mapping(_) => self.mapping(old, patch, field).map(Some),
            Value::Sequence(_) => self.list(old, patch, parent, field).map(Some),
            _ => Ok(Some(patch.clone())),
        }
    }

    fn mapping(&self, old: Option<&Node>, patch: &Node, field: &str) -> Result<Node, Refused> {
        let mut new = match directive(patch)? {
            Some(Directive::Delete) => return Ok(Node { value: Mapping::new().into(), location: patch.location }),
            Some(Directive::Replace) => Mapping::new(),
            None => mapping(old),
        };
        for change in patch.as_mapping().into_iter().flatten().filter(|change| change.key != DIRECTIVE) {
            let before = new.get(&change.key).map(|entry| &entry.value);
            match self.value(before, &change.value, field, &change.key)? {
                Some(value) => put(&mut new, change, value),
                None => drop(new.remove(&change.key)),
            }
        }
        Ok(Node { value: new.into(), location: old.map_or(patch.location, |old| old.location) })
    }

    /// Merges each item of the patch with the item that has the same key.
    fn list(&self, old: Option<&Node>, patch: &Node, parent: &str, field: &str) -> Result<Node, Refused> {
        let items = patch.as_sequence().unwrap_or_default();
        let Some(key) = self.key(parent, field) else { return whole(patch, items, field) };
        let mut known = old.and_then(Node::as_sequence).unwrap_or_default();
        let mut changes = Vec::new();
        for item in items {
            // An item with nothing but `$patch: replace` empties the list.
            if item.as_mapping().is_some_and(|item| item.len() == 1) && directive(item)? == Some(Directive::Replace) {
                known = &[];
            } else {
                changes.push(item);
            }
        }
        let (mut given, mut named) = (Vec::new(), BTreeSet::new());
        for item in changes {
            let Some(wanted) = item.get(key) else {
                let why = say!("an item of `{}` has no `{}`, by which the list is merged", field, key);
                return Err(Refused { location: item.location, why, help: "name the item that is meant" });
            };
            let place = known.iter().position(|known| known.get(key).is_some_and(|known| known.is_same(wanted)));
            if directive(item)? != Some(Directive::Delete) {
                let old = place.and_then(|place| known.get(place));
                given.extend(self.value(old, item, field, field)?.map(|new| (place, new)));
            }
            named.extend(place);
        }
        let new = interleaved(known, given, &named);
        Ok(Node { value: new.into(), location: old.map_or(patch.location, |old| old.location) })
    }

    fn key(&self, parent: &str, field: &str) -> Option<&'static str> {
        if !self.is_built_in {
            return None;
        }
        if CONTAINERS.contains(&parent) {
            return IN_CONTAINERS.iter().find(|(list, _)| *list == field).map(|(_, key)| *key);
        }
        KEYS.iter().find(|(around, list, _)| (*around, *list) == (parent, field)).map(|(.., key)| *key)
    }
}

/// Returns the items of the patch and the others in the order in which Kubernetes puts them: the items of the patch
/// keep theirs, and one that is new stands before the next of the others.
fn interleaved(known: &[Node], given: Vec<(Option<usize>, Node)>, named: &BTreeSet<usize>) -> Vec<Node> {
    let mut others = known.iter().enumerate().filter(|(place, _)| !named.contains(place)).peekable();
    let mut new = Vec::with_capacity(known.len() + given.len());
    for (place, item) in given {
        while let Some((_, other)) = others.next_if(|(other, _)| place.is_some_and(|place| *other < place)) {
            new.push(other.clone());
        }
        new.push(item);
    }
    new.extend(others.map(|(_, other)| other.clone()));
    new
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Directive {
    Delete,
    Replace,
}

/// Returns what a mapping of the patch wants beside merging.
fn directive(patch: &Node) -> Result<Option<Directive>, Refused> {
    for entry in patch.as_mapping().into_iter().flatten() {
        let refused = |why: Sentence, help| Err(Refused { location: entry.key_location, why, help });
        match (entry.key.as_str(), entry.value.as_str()) {
            (DIRECTIVE, Some("delete")) => return Ok(Some(Directive::Delete)),
            (DIRECTIVE, Some("replace")) => return Ok(Some(Directive::Replace)),
            (DIRECTIVE, Some("merge")) => return Ok(None),
            (DIRECTIVE, _) => {
                return refused("`$patch` is none of its words".into(), "write `delete`, `replace` or `merge`");
            }
            (key, _) if key.starts_with('$') => {
                let name = key.split('/').next().unwrap_or_default();
                let why = say!("`{}` is not supported", name);
                return refused(why, "use `$patch: delete` or `$patch: replace`, or `json` in place of `strategic`");
            }
            _ => {}
        }
    }
    Ok(None)
}

/// A list without a key is replaced as a whole.
fn whole(patch: &Node, items: &[Node], field: &str) -> Result<Node, Refused> {
    match items.iter().find(|item| item.get(DIRECTIVE).is_some()) {
        Some(item) => Err(Refused {
            location: item.location,
            why: say!("`{}` is a list that is replaced as a whole, so `$patch` in it means nothing", field),
            help: "write the whole list, or use `json`",
        }),
        None => Ok(patch.clone()),
    }
}
