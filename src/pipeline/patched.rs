//! The user's own patches, applied to what the templates made.

use std::collections::BTreeSet;

use super::agent;
use crate::cluster::Cluster;
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, nearest, say};
use crate::k8s::patch::{Patch, Target};
use crate::render::{self, Component, Rendered};
use crate::yaml::edit::{self, between};
use crate::yaml::{self, Duplicates, Node, Value, write};

/// Applies every patch of a cluster to its objects.
///
/// # Diagnostics
///
/// `PATCH_WITHOUT_TARGET`, those of [`Patch::apply`], and those of the types of Kubernetes about an object that changed.
pub(super) fn apply(cluster: &Cluster, objects: &mut [Rendered]) -> Diagnostics {
    let mut found = Diagnostics::new();
    // Each object as it was and as it is by now.
    let mut trees: Vec<Option<(Node, Node)>> = objects.iter().map(|_| None).collect();
    for patch in &cluster.patches {
        let mut was_used = false;
        for (object, tree) in objects.iter().zip(&mut trees).filter(|(object, _)| is_meant(object, &patch.target)) {
            was_used = true;
            let first = || read(&object.text).map(|node| (node.clone(), node));
            let Some((before, now)) = tree.take().or_else(first) else { continue };
            let report = patch.apply(&now, &format!("{}/{}", object.kind, object.name));
            if object.is_agent() && patch.target.name.is_none() {
                *tree = Some((before, agent::with_metadata_of(now, report.value.as_ref())));
                continue;
            }
            found.extend(report.diagnostics);
            *tree = Some((before, report.value.unwrap_or(now)));
        }
        if !was_used {
            found.extend(without_target(cluster, patch, objects));
        }
    }
    let former_names: BTreeSet<String> = objects.iter().filter_map(Rendered::former_name).map(str::to_owned).collect();
    let stale = cluster.processes().filter(|it| agent::needs_rename(&it.workload.extra_volumes, &former_names));
    let stale_roles: Vec<_> = stale.map(|process| Some(process.role)).collect();
    for (object, tree) in objects.iter_mut().zip(trees) {
        let is_stale = stale_roles.contains(&object.component.role()) && object.text.contains("\n      volumes:\n");
        let unpatched = || read(is_stale.then_some(&object.text)?).map(|node| (node.clone(), node));
        let Some((before, mut after)) = tree.or_else(unpatched) else { continue };
        agent::restore(&before, &mut after);
        agent::follow_renames(&mut after, &former_names);
        found.extend(check(&after));
        object.text = text(&object.text, &before, &after);
        object.rename_job();
    }
    found.sort();
    found
}

pub(super) fn is_meant(object: &Rendered, target: &Target) -> bool {
    let is = |wanted: &Option<String>, found: &str| wanted.as_ref().is_none_or(|wanted| wanted == found);
    let is_component = target.component.as_ref().is_none_or(|word| object.component.is_meant_by(word));
    is(&target.kind, object.kind) && target.name.as_ref().is_none_or(|name| object.is_named(name)) && is_component
}

/// Returns the tree of a rendered object, without places: they would be taken for places in the values.
pub(super) fn read(text: &str) -> Option<Node> {
    let source = Sources::new().add("", "");
    let mut node = yaml::parse(source, text, Span::new(0, text.len()), Duplicates::Refuse).ok()?;
    forget_places(&mut node);
    Some(node)
}

fn forget_places(node: &mut Node) {
    node.location = None;
    match &mut node.value {
        Value::Mapping(mapping) => mapping.iter_mut().for_each(|entry| {
            entry.key_location = None;
            forget_places(&mut entry.value);
        }),
        Value::Sequence(items) => items.iter_mut().for_each(forget_places),
        _ => {}
    }
}

/// Returns the text with what changed, in place where that can be done.
fn text(text: &str, before: &Node, after: &Node) -> String {
    match edit::plan_all(text, before, &between(before, after), after) {
        Ok(edits) => edit::apply(text, &edits),
        Err(_) => write::document(after),
    }
}

fn check(object: &Node) -> Diagnostics {
    let with_help = |found: &Diagnostic| match &found.help {
        Some(_) => found.clone(),
        None => found.clone().help("write it as the Kubernetes API describes this field"),
    };
    crate::k8s::schema::check(object).iter().map(with_help).collect()
}

/// The smoke test is rendered only when it is asked for, but a patch may always be for it.
fn without_target(cluster: &Cluster, patch: &Patch, objects: &[Rendered]) -> Diagnostics {
    let all = match render::render(cluster, &["smoke-test".to_owned()]) {
        Ok(all) => all,
        Err(error) => return error,
    };
    if all.iter().any(|object| is_meant(object, &patch.target)) {
        return Diagnostics::new();
    }
    let Target { kind, name, component } = &patch.target;
    let words = [("kind", kind), ("name", name), ("component", component)];
    let given: Vec<String> =
        words.iter().filter_map(|(key, word)| Some(format!("{key} `{}`", word.as_ref()?))).collect();
    let message = say!("no object of the cluster has {}", given.join(" and "));
    let field = format!("{}.target", patch.path);
    let help =
        did_you_mean(&patch.target, objects).unwrap_or_else(|| "list the objects with `rmq render -o name`".into());
    Diagnostic::error(code::PATCH_WITHOUT_TARGET, message).at(patch.location).path(field).help(help).into()
}

/// Returns a known word for the first one that no object has.
fn did_you_mean(target: &Target, objects: &[Rendered]) -> Option<Sentence> {
    let near = |word: &Option<String>, known: Vec<&str>| {
        let word = word.as_ref().filter(|word| !known.contains(&word.as_str()))?;
        nearest(word, known).map(|near| say!("did you mean `{}`?", near))
    };
    let kinds = objects.iter().map(|object| object.kind).collect();
    let names = objects.iter().map(|object| object.name.as_str()).collect();
    near(&target.kind, kinds)
        .or_else(|| near(&target.name, names))
        .or_else(|| near(&target.component, Component::words().collect()))
}

/// Returns the images of the containers in an object, each with the name of its component.
pub(super) fn images(object: &Rendered) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut open: Vec<Node> = read(&object.text).into_iter().collect();
    while let Some(node) = open.pop() {
        for list in ["initContainers", "containers"] {
            let containers = node.items(list);
            let images = containers.iter().filter_map(|container| container.get("image").and_then(Node::as_str));
            found.extend(images.map(|image| (object.component.label().to_owned(), image.to_owned())));
        }
        open.extend(["spec", "template"].iter().filter_map(|key| node.get(key).cloned()));
    }
    found
}
