//! Reports the Pod specs that Kubernetes rejects because of a fragment or a patch in the values.
//!
//! `fields` checks single fields, and `relations` checks fields against each other. They cover plausible mistakes, not
//! all of Kubernetes' validation. `cargo xtask e2e fragments` compares them with a real API server.
//!
//! **Invariant:** a message names fields, never their values, because a variable can hold a password.

mod fields;
mod relations;

use std::collections::BTreeSet;

use super::{Rendered, objects, patch};
use crate::cluster::Cluster;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::schema;
use crate::k8s::view::POD_SPEC_PATH;
use crate::values::Workload;
use crate::yaml::{Node, Value};

/// Each mistake is searched for in the values, so their number is limited.
const MAX_MISTAKES: usize = 10;

/// A field that Kubernetes rejects.
struct Mistake<'a> {
    /// The mapping that has the field, or lacks it.
    parent: &'a Node,
    field: &'static str,
    /// The path of `parent` in the Pod spec, ending with a dot unless it is empty.
    path: String,
    /// What Kubernetes requires, as the rest of a sentence that starts with the field.
    requirement: Message,
}

/// A mapping in a Pod spec, and the mistakes that are found so far.
struct Visit<'a, 'v> {
    node: &'a Node,
    path: &'v str,
    mistakes: &'v mut Vec<Mistake<'a>>,
}

impl<'a> Visit<'a, '_> {
    fn report(&mut self, field: &'static str, requirement: Message) {
        if self.mistakes.len() < MAX_MISTAKES {
            self.mistakes.push(Mistake { parent: self.node, field, path: self.path.to_owned(), requirement });
        }
    }

    /// Runs `check` on another mapping. `path` leads to it from this one.
    fn descend(&mut self, node: &'a Node, path: &str, check: impl FnOnce(&mut Visit<'a, '_>)) {
        check(&mut Visit { node, path: &format!("{}{path}.", self.path), mistakes: self.mistakes });
    }

    /// Returns a field, unless it is null, an empty string or an empty list. Kubernetes treats those as unset.
    fn get(&self, field: &str) -> Option<&'a Node> {
        let is_empty = |node: &Node| node.as_str() == Some("") || node.as_sequence().is_some_and(<[Node]>::is_empty);
        self.node.get(field).filter(|node| node.value != Value::Null && !is_empty(node))
    }

    fn has(&self, field: &str) -> bool {
        self.get(field).is_some()
    }

    fn text(&self, field: &str) -> &'a str {
        self.node.get(field).and_then(Node::as_str).unwrap_or_default()
    }
}

/// Checks the workloads that have a fragment or a patch.
pub(super) fn check(cluster: &Cluster, objects: &[Rendered]) -> Diagnostics {
    let mut errors = Diagnostics::new();
    let mut checked_templates = BTreeSet::new();
    let mut reported = BTreeSet::new();
    for object in objects.iter().filter(|object| matches!(object.kind, "StatefulSet" | "Deployment" | "Job")) {
        let fragments = workload_of(cluster, object).map_or_default(fragments);
        let last_patch = cluster.patches.iter().rfind(|patch| patch::matches_target(object, &patch.target));
        // All broker groups have the same fragments.
        if last_patch.is_none() && (fragments.is_empty() || !checked_templates.insert(object.template)) {
            continue;
        }

        let Some(tree) = patch::parse_without_locations(&object.text) else { continue };
        for mistake in find_mistakes(&tree) {
            let in_fragment = [true, false]
                .into_iter()
                .find_map(|is_exact| fragments.iter().find_map(|fragment| locate(fragment, &mistake, is_exact)));
            let location = in_fragment.or(last_patch.and_then(|patch| patch.location));
            let location = location.or(fragments.first().and_then(|fragment| fragment.location));
            if reported.insert((location, mistake.field)) {
                errors.push(describe(object, &mistake).at(location));
            }
        }
    }
    errors
}

fn describe(object: &Rendered, mistake: &Mistake<'_>) -> Diagnostic {
    let name = format!("{}/{}", object.kind, object.name);
    let path = format!("{}{}", mistake.path, mistake.field);
    let message =
        msg!("Kubernetes rejects the Pods of {}: `{}` {}", name, path.trim_end_matches('.'), &mistake.requirement);
    Diagnostic::error(code::INVALID_VALUE, message).help("see the Kubernetes API reference for this field")
}

fn workload_of<'a>(cluster: &'a Cluster, object: &Rendered) -> Option<&'a Workload> {
    if objects::ACL_POD_TEMPLATES.contains(&object.template) {
        return Some(&cluster.acl_process.as_ref()?.workload);
    }
    Some(&cluster.processes().find(|process| Some(process.role) == object.component.role())?.workload)
}

/// Returns the Kubernetes objects that the user wrote for a component.
fn fragments(workload: &Workload) -> Vec<&Node> {
    let mut nodes = vec![&workload.affinity];
    nodes.extend(workload.probes.iter().flat_map(|probes| [&probes.startup, &probes.liveness, &probes.readiness]));
    nodes.retain(|node| node.as_mapping().is_some_and(|entries| !entries.is_empty()));
    for list in [
        &workload.tolerations,
        &workload.topology_spread,
        &workload.extra_env,
        &workload.extra_volumes,
        &workload.extra_volume_mounts,
        &workload.init_containers,
        &workload.sidecars,
    ] {
        nodes.extend(list);
    }
    nodes
}

fn find_mistakes(workload: &Node) -> Vec<Mistake<'_>> {
    let mut mistakes = Vec::new();
    if let Some(spec) = workload.get_path(&POD_SPEC_PATH) {
        let mut visit = Visit { node: spec, path: "", mistakes: &mut mistakes };
        walk(&mut visit, "PodSpec");
        let claims = workload.get("spec").map_or_default(|spec| spec.items("volumeClaimTemplates"));
        relations::check_names(&mut visit, claims);
    }
    mistakes
}

/// Checks a mapping of this Kubernetes type, and all mappings below it.
fn walk(visit: &mut Visit<'_, '_>, type_name: &str) {
    fields::check(visit, type_name);
    relations::check(visit, type_name);
    for entry in visit.node.as_mapping().into_iter().flatten() {
        let Some(child_type) = schema::field_type(type_name, &entry.key) else { continue };
        let item_type = child_type.trim_start_matches("[]");
        if entry.value.as_mapping().is_some() {
            visit.descend(&entry.value, &entry.key, |child| walk(child, child_type));
        }
        for (index, item) in entry.value.as_sequence().unwrap_or_default().iter().enumerate() {
            if item.as_mapping().is_some() {
                visit.descend(item, &format!("{}[{index}]", entry.key), |child| walk(child, item_type));
            }
        }
    }
}

/// Finds a mistake in a fragment. Unless `is_exact`, only the field must be equal, as in a probe that has defaults.
fn locate(node: &Node, mistake: &Mistake<'_>, is_exact: bool) -> Option<Location> {
    let field = node.get(mistake.field);
    let has_same_field = field.zip(mistake.parent.get(mistake.field)).is_some_and(|(left, right)| left.is_same(right));
    if (is_exact && node.is_same(mistake.parent)) || (!is_exact && has_same_field) {
        return field.unwrap_or(node).location;
    }

    let values = node.as_mapping().into_iter().flatten().map(|entry| &entry.value);
    values.chain(node.as_sequence().unwrap_or_default()).find_map(|child| locate(child, mistake, is_exact))
}
