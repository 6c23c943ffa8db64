//! Reports patches that change guarded fields. Other rendered objects depend on these fields, such as selectors.

use super::Patch;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::k8s::view::POD_SPEC_PATH;
use crate::yaml::{FieldPath, Node};

/// The fields that identify an object. A patch must not change them, because other objects refer to their values.
const IDENTITY_FIELDS: [&str; 4] = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];

/// The guarded fields, as (object kinds, field path, help text). Other objects or the brokers depend on them, so a
/// patch that changes one causes a warning.
const GUARDED_FIELDS: [(&[&str], &str, &str); 9] = [
    (
        &["StatefulSet", "Deployment", "Service", "PodDisruptionBudget"],
        "spec.selector",
        "do not patch it: Services and PodDisruptionBudgets select Pods by it, and it is immutable on workloads",
    ),
    (&["StatefulSet"], "spec.serviceName", "do not patch it: every Pod DNS name contains it"),
    (&["StatefulSet"], "spec.replicas", "set `broker.replicas`, `broker.groups` or `namesrv.replicas`"),
    (
        &["StatefulSet"],
        "spec.volumeClaimTemplates",
        "set `broker.persistence`; the API server rejects this change on an existing cluster",
    ),
    (&["StatefulSet", "Deployment", "Job"], "spec.template.metadata.labels", "set the component's `labels`"),
    (&["Service"], "spec.ports", "set the component's port"),
    (
        &["Service"],
        "spec.publishNotReadyAddresses",
        "do not patch it: brokers must resolve each other before they are ready",
    ),
    (&["ConfigMap"], "data", "set `broker.config`, whose values are validated"),
    (&["PersistentVolume"], "spec.claimRef", "do not patch it: the volume is reserved for one Pod"),
];

/// The guarded fields of the containers that `rmq` generates, as (field, help text). Changing one causes a warning.
const GUARDED_CONTAINER_FIELDS: &[(&str, &str)] = &[
    ("ports", "set the component's port"),
    ("command", "do not patch it: the JVM must be PID 1"),
    ("image", "set `image`, so that `rmq images` lists it"),
];

/// Compares an object before and after a patch, and reports each identity field or guarded field that changed.
pub(super) fn check_guarded_fields(patch: &Patch, before: &Node, after: &Node, object_name: &str) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    let parse_path = |path: &str| path.split('.').fold(FieldPath::root(), FieldPath::key);
    for field_path in IDENTITY_FIELDS.map(parse_path) {
        if differs(before.at(&field_path), after.at(&field_path)) {
            let message = msg!("`{}` changes `{}` of {}", patch.path, field_path, object_name);
            let error = Diagnostic::error(code::PATCHED_FACT, message).path(patch.path.clone());
            let location = after.at(&field_path).and_then(|node| node.location).or(patch.location);
            diagnostics.push(
                error
                    .at(location)
                    .help("change the cluster's name or namespace instead; a patch cannot rename objects"),
            );
        }
    }
    let mut warn_if_changed = |field_path: &FieldPath, old: Option<&Node>, new: Option<&Node>, help: &str| {
        if differs(old, new) {
            let message =
                msg!("`{}` changes `{}` of {}, which other components depend on", patch.path, field_path, object_name);
            let location = new.and_then(|node| node.location).or(patch.location);
            diagnostics
                .push(Diagnostic::warning(code::PATCHED_FACT, message).at(location).path(&patch.path).help(help));
        }
    };
    let kind = before.get("kind").and_then(Node::as_str).unwrap_or_default();
    for (_, path, help) in GUARDED_FIELDS.iter().filter(|(kinds, ..)| kinds.contains(&kind)) {
        let field_path = parse_path(path);
        warn_if_changed(&field_path, before.at(&field_path), after.at(&field_path), help);
    }
    let containers_path = FieldPath::from(POD_SPEC_PATH).key("containers");
    let new_containers = after.at(&containers_path).and_then(Node::as_sequence).unwrap_or_default();
    let old_containers = before.at(&containers_path).and_then(Node::as_sequence).unwrap_or_default();
    for (index, container) in old_containers.iter().enumerate() {
        let has_same_name = |other: &&Node| !differs(container.get("name"), other.get("name"));
        let patched_container = new_containers.iter().find(has_same_name);
        for (field, help) in GUARDED_CONTAINER_FIELDS {
            let field_path = containers_path.clone().index(index).key(*field);
            let new = patched_container.and_then(|patched_container| patched_container.get(field));
            warn_if_changed(&field_path, container.get(field), new, help);
        }
    }
    diagnostics
}

fn differs(before: Option<&Node>, after: Option<&Node>) -> bool {
    match (before, after) {
        (Some(before), Some(after)) => !before.is_same(after),
        (before, after) => before.is_some() != after.is_some(),
    }
}
