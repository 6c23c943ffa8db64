//! Whether inputs describe a cluster by values or by manifests.

use super::lint::is_manifest;
use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::k8s::documents::{self, Identity};
use crate::values::{self, Input};

pub(super) enum Described {
    Values(Vec<Input>),
    /// The `RocketMQCluster` objects of a stream that match the request, or all of them if none does. Never empty.
    Clusters(Vec<(Identity, Input)>),
    Manifests(Vec<SourceId>),
}

/// In what `helm template` prints of our chart, the `RocketMQCluster` document is the values.
pub(super) fn described(
    sources: &Sources,
    inputs: &[Input],
    release: &RequestedRelease,
) -> Result<Described, Diagnostics> {
    let files = manifests(sources, inputs)?;
    let mut clusters: Vec<(Identity, Input)> = files.iter().flat_map(|file| clusters(sources, *file)).collect();
    let is_requested = |(identity, _): &(Identity, Input)| {
        release.name.as_ref().is_none_or(|name| *name == identity.name)
            && (release.namespace.is_none() || identity.namespace.is_none() || release.namespace == identity.namespace)
    };
    if clusters.iter().any(is_requested) {
        clusters.retain(is_requested);
    }
    Ok(match (clusters.is_empty(), files.is_empty()) {
        (false, _) => Described::Clusters(clusters),
        (true, true) => Described::Values(inputs.to_vec()),
        (true, false) => Described::Manifests(files),
    })
}

fn clusters(sources: &Sources, file: SourceId) -> Vec<(Identity, Input)> {
    let mut clusters = Vec::new();
    let documents = documents::split(file, sources.text(file)).unwrap_or_default();
    for document in documents.iter().filter(|document| document.content().contains(values::KIND)) {
        let whole = Input::Document { source: file, span: document.location().span };
        let Ok(node) = document.read() else {
            // Loading it reports the error.
            clusters.push((Identity::default(), whole));
            continue;
        };
        for object in documents::objects(&node).into_iter().filter(|object| object.identity.kind == values::KIND) {
            let is_whole = std::ptr::eq(object.node, &raw const node);
            let input = if is_whole { whole.clone() } else { Input::Item { source: file, node: object.node.clone() } };
            clusters.push((object.identity, input));
        }
    }
    clusters
}

/// Returns the warning that only one of several clusters is described.
pub(super) fn one_of_several(clusters: &[(Identity, Input)], shown: &Identity) -> Diagnostics {
    let message = say!("the input has {} independent clusters: showing {}", clusters.len(), shown);
    let found =
        Diagnostic::warning(code::OUTCOME_UNKNOWN, message).help(say!("select a cluster with `-n` or its name"));
    if clusters.len() > 1 { found.into() } else { Diagnostics::new() }
}

/// Returns the inputs that hold manifests: all of them, or none.
pub(super) fn manifests(sources: &Sources, inputs: &[Input]) -> Result<Vec<SourceId>, Diagnostics> {
    let file = |input: &Input| if let Input::File(file) = input { Some(*file) } else { None };
    let files: Vec<SourceId> = inputs.iter().filter_map(file).filter(|file| holds_manifests(sources, *file)).collect();
    if !files.is_empty() && files.len() < inputs.len() {
        let found = Diagnostic::error(code::CONTRADICTION, "values have no effect on manifests");
        return Err(found.help("give either the manifests, or all values from which they were made").into());
    }
    Ok(files)
}

/// A `RocketMQCluster` document alone is values, too.
fn holds_manifests(sources: &Sources, file: SourceId) -> bool {
    let documents = documents::split(file, sources.text(file)).unwrap_or_default();
    documents.iter().any(|document| document.read().is_ok_and(|node| is_manifest(&node)))
}
