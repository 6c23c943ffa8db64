//! What `rmq` works out itself and relies on: a patch that changes it is told so.

use super::Patch;
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::yaml::{FieldPath, Node};

/// The fields that identify an object: everything else refers to them.
const IDENTITY: [&str; 4] = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];

/// Fields that other objects or the brokers rely on: the kinds that have one, its path, and what to do instead.
const GUARDED: [(&[&str], &str, &str); 9] = [
    (
        &["StatefulSet", "Deployment", "Service", "PodDisruptionBudget"],
        "spec.selector",
        "leave it: Services and budgets find their Pods by it, and a workload cannot change it",
    ),
    (&["StatefulSet"], "spec.serviceName", "leave it: it is in every DNS name"),
    (&["StatefulSet"], "spec.replicas", "set `broker.replicas`, `broker.groups` or `namesrv.replicas`"),
    (
        &["StatefulSet"],
        "spec.volumeClaimTemplates",
        "set `broker.persistence`; the API server refuses the change on a cluster that is there",
    ),
    (&["StatefulSet", "Deployment", "Job"], "spec.template.metadata.labels", "set `labels` of the component"),
    (&["Service"], "spec.ports", "set the port of the component"),
    (&["Service"], "spec.publishNotReadyAddresses", "leave it: brokers must find each other before they are ready"),
    (&["ConfigMap"], "data", "set `broker.config`, where values are checked"),
    (&["PersistentVolume"], "spec.claimRef", "leave it: the volume belongs to one Pod"),
];

/// In these lists of a workload only the containers that `rmq` makes are guarded, by these fields.
const CONTAINER: &[(&str, &str)] = &[
    ("ports", "set the port of the component"),
    ("command", "leave it: java must be the first process"),
    ("image", "set `image`, so that `rmq images` knows it"),
];

pub(super) fn check(patch: &Patch, before: &Node, after: &Node, subject: &str) -> Diagnostics {
    let mut found = Diagnostics::new();
    let place_of = |path: &str| path.split('.').fold(FieldPath::root(), FieldPath::key);
    for place in IDENTITY.map(place_of) {
        if differs(before.at(&place), after.at(&place)) {
            let message = say!("`{}` changes `{}` of {}", patch.path, place, subject);
            let error = Diagnostic::error(code::PATCHED_FACT, message).path(patch.path.clone());
            let location = after.at(&place).and_then(|node| node.location).or(patch.location);
            found.push(
                error.at(location).help("give the cluster another name or namespace; a patch cannot rename objects"),
            );
        }
    }
    let mut warn = |place: &FieldPath, old: Option<&Node>, new: Option<&Node>, help: &str| {
        if differs(old, new) {
            let message = say!("`{}` changes `{}` of {}, on which other parts rely", patch.path, place, subject);
            let location = new.and_then(|node| node.location).or(patch.location);
            found.push(Diagnostic::warning(code::PATCHED_FACT, message).at(location).path(&patch.path).help(help));
        }
    };
    let kind = before.get("kind").and_then(Node::as_str).unwrap_or_default();
    for (_, path, help) in GUARDED.iter().filter(|(kinds, ..)| kinds.contains(&kind)) {
        let place = place_of(path);
        warn(&place, before.at(&place), after.at(&place), help);
    }
    let list = FieldPath::from(["spec", "template", "spec", "containers"]);
    let after = after.at(&list).and_then(Node::as_sequence).unwrap_or_default();
    let before = before.at(&list).and_then(Node::as_sequence).unwrap_or_default();
    for (index, container) in before.iter().enumerate() {
        let is_it = |other: &&Node| !differs(container.get("name"), other.get("name"));
        let same = after.iter().find(is_it);
        for (field, help) in CONTAINER {
            let place = list.clone().index(index).key(*field);
            let new = same.and_then(|same| same.get(field));
            warn(&place, container.get(field), new, help);
        }
    }
    found
}

fn differs(before: Option<&Node>, after: Option<&Node>) -> bool {
    match (before, after) {
        (Some(before), Some(after)) => !before.is_same(after),
        (before, after) => before.is_some() != after.is_some(),
    }
}
