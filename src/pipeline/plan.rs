//! What a change does, whoever describes the cluster before and after it.

use super::described::manifests;
use crate::cluster::RequestedRelease;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code};
use crate::documents;
use crate::foreign::is_rendered;
use crate::plan::{self, Plan, Side};
use crate::source::{SourceId, Sources};
use crate::values::Input;
use crate::yaml::{FieldPath, Node};

/// Returns what comes of a change from one description of a cluster to another: values, or manifests of anyone.
///
/// # Diagnostics
/// Those of [`super::render()`] for values; RMQ064 when the two have nothing in common.
pub fn plan(sources: &Sources, old: &Input, new: &Input, release: &RequestedRelease) -> Report<Plan> {
    read(sources, old, new, release).into()
}

fn read(sources: &Sources, old: &Input, new: &Input, release: &RequestedRelease) -> Result<Plan, Diagnostics> {
    let files = |input: &Input| manifests(sources, std::slice::from_ref(input));
    let (before, after) = (files(old)?, files(new)?);
    // Values say nothing of where they are: manifests of the same cluster do.
    let named = before.iter().chain(&after).find_map(|file| release_of(sources, *file));
    let release = RequestedRelease {
        name: release.name.clone().or_else(|| named.as_ref()?.name.clone()),
        namespace: release.namespace.clone().or_else(|| named.as_ref()?.namespace.clone()),
        ..release.clone()
    };
    let mut rendered = Sources::new();
    let mut add = |input: &Input| {
        let report = super::render(sources, std::slice::from_ref(input), &release, &[]);
        let manifests = report.value.ok_or(report.diagnostics)?;
        let texts: Vec<&str> = manifests.objects.iter().map(|object| object.text.as_str()).collect();
        Ok::<SourceId, Diagnostics>(rendered.add("", texts.join("---\n")))
    };
    let before = if before.is_empty() { (true, vec![add(old)?]) } else { (false, before) };
    let after = if after.is_empty() { (true, vec![add(new)?]) } else { (false, after) };
    let side = |(is_rendered, files): &(bool, Vec<SourceId>)| {
        Side::read(if *is_rendered { &rendered } else { sources }, files)
    };
    let (old, new) = (side(&before)?, side(&after)?);
    if !old.has_servers() || !new.has_servers() || !old.meets(&new) {
        let message = "these two do not describe the same cluster, so nothing can be said about a change";
        let help = "give the manifests or values before and after the change, with the same name of the cluster";
        return Err(Diagnostic::error(code::NOTHING_IN_COMMON, message).help(help).into());
    }
    Ok(plan::plan(&old, &new))
}

/// Returns name and namespace of a cluster that `rmq` has rendered.
fn release_of(sources: &Sources, file: SourceId) -> Option<RequestedRelease> {
    let documents = documents::split(file, sources.text(file)).ok()?;
    documents.iter().filter(|document| document.content().contains("rocketmq")).find_map(|document| {
        let node = document.read().ok()?;
        documents::objects(&node).into_iter().find_map(|object| {
            let label = FieldPath::from(["metadata", "labels", "app.kubernetes.io/instance"]);
            let name = object.node.at(&label).and_then(Node::as_str).map(str::to_owned);
            let is_ours = is_rendered(object.node) && object.identity.kind == "StatefulSet";
            let namespace = object.identity.namespace.clone();
            is_ours.then_some(RequestedRelease { name, namespace, helm_namespace: None })
        })
    })
}
