//! Expands a `RocketMQCluster` document into the objects of the cluster.

use std::collections::BTreeSet;

use crate::cluster::RequestedRelease;
use crate::diagnostic::Report;
use crate::diagnostic::source::Sources;
use crate::k8s::documents::{self, Document, Object, Origin};
use crate::lint::values::checked_cluster;
use crate::post_render::{Config, images};
use crate::render::helm::{self, HOOK_ANNOTATION};
use crate::render::{Rendered, SOURCE_PREFIX, TEMPLATE_SOURCE_PREFIX, render_selected};
use crate::values::Input;
use crate::yaml::write;

/// The result of expanding a cluster.
#[derive(Default)]
pub(super) struct ExpandedCluster {
    pub(super) objects: Vec<Rendered>,
    /// The node ports of the cluster's Services, each with the field of the values that sets it.
    pub(super) node_ports: Vec<(u16, String)>,
}

/// Renders the cluster that `input` describes. If `add_test_hook` is true, adds the smoke test as a Helm hook.
pub(super) fn expand(
    sources: &Sources,
    input: Input,
    release: &RequestedRelease,
    config: &Config,
    add_test_hook: bool,
) -> Report<ExpandedCluster> {
    let Report { value, mut diagnostics } = checked_cluster(sources, &[input], release);
    let Some(cluster) = value else { return Report { value: None, diagnostics } };
    let mut take_objects = |report: Report<Vec<Rendered>>| {
        diagnostics.extend(report.diagnostics);
        report.value
    };
    let mut rendered = take_objects(render_selected(&cluster, &[]));
    // The passes run later, and a Job with other images needs another name.
    for object in rendered.iter_mut().flatten() {
        object.rename_job_as(|job| images::preview(config, job));
    }
    let node_ports = crate::cluster::node_ports::in_use(&cluster);
    if add_test_hook {
        let hook = take_objects(helm::test_hook(cluster));
        rendered = rendered.zip(hook).map(|(rendered, hook)| [rendered, hook].concat());
    }
    diagnostics.sort();
    Report { value: rendered.map(|objects| ExpandedCluster { objects, node_ports }), diagnostics }
}

/// Serializes the objects so that Helm attributes them to the template of the `RocketMQCluster` document.
pub(super) fn to_documents(document: &Document<'_>, origin: &Origin, objects: &[Rendered]) -> String {
    let mut text = String::new();
    for object in objects {
        match origin {
            Origin { source: Some(source), .. } => text.extend([SOURCE_PREFIX, source.as_str(), "\n"]),
            // Helm 4 writes the `# Source:` comment itself.
            Origin { filename: Some(_), .. } => text.push_str("---\n"),
            _ => text.extend([TEMPLATE_SOURCE_PREFIX, object.template, "\n"]),
        }
        text.push_str(&object.text);
    }
    write::with_line_ends_of(document.content(), text)
}

/// Returns true for an object that `helm test` runs.
fn is_test_hook(object: &Object<'_>) -> bool {
    let annotations = object.node.get_path(&["metadata", "annotations"]);
    let hooks = annotations.and_then(|annotations| annotations.get(HOOK_ANNOTATION)).and_then(|hook| hook.as_str());
    hooks.is_some_and(|hooks| hooks.split(',').any(|hook| hook.trim() == "test"))
}

/// Returns the objects as `KIND/NAME`, for the report.
pub(super) fn qualified_names(rendered: &[Rendered]) -> Vec<String> {
    rendered.iter().map(|object| format!("{}/{}", object.kind, object.name)).collect()
}

/// Returns the names of the Helm charts that already have a test hook among `documents`.
pub(super) fn charts_with_test_hooks(documents: &[Document<'_>]) -> BTreeSet<String> {
    let mentions_hook = |document: &Document<'_>| document.content().contains("helm.sh/hook");
    let mut charts = BTreeSet::new();
    for document in documents.iter().filter(|document| mentions_hook(document)) {
        let Ok(node) = document.read() else { continue };
        if documents::objects(&node).iter().any(is_test_hook) {
            charts.extend(Origin::from_document(document, &node).chart().map(str::to_owned));
        }
    }
    charts
}
