//! Expands a `RocketMQCluster` document into the objects of the cluster.

use std::collections::BTreeSet;

use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg, nearest};
use crate::k8s::documents::{self, Document, Identity, Object, Origin};
use crate::render::{Rendered, SOURCE_PREFIX, TEMPLATE_SOURCE_PREFIX};
use crate::values::{self, Input};
use crate::yaml::write;

/// The `kind` of a placeholder object that the post-renderer removes.
///
/// Without the post-renderer, Helm fails on this unknown kind, so the name is worded as an error message.
pub const SENTINEL: &str = "InstallWithRmqPostRenderer";
/// The annotation that makes an object a Helm hook. With the value `test`, Helm runs the object only on `helm test`.
const HELM_HOOK_ANNOTATION: &str = "helm.sh/hook";
/// The annotations that make the smoke test a Helm test hook, as in the `rmq` chart. Helm deletes the Job after it
/// succeeds, or before the next run.
const TEST_HOOK_ANNOTATIONS: [(&str, &str); 2] =
    [(HELM_HOOK_ANNOTATION, "test"), ("helm.sh/hook-delete-policy", "before-hook-creation,hook-succeeded")];

/// A resource in the API group of `rmq`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RmqResource {
    /// A `RocketMQCluster`.
    Cluster,
    /// The [`SENTINEL`] placeholder, which the post-renderer removes.
    Sentinel,
}

/// Returns which `rmq` resource an object is; `None` for an object of another API group.
///
/// # Diagnostics
///
/// `WRONG_KIND` for an unknown kind or version in the API group of `rmq`. The API server would reject it too.
pub(super) fn classify(object: &Object<'_>) -> Result<Option<RmqResource>, Diagnostics> {
    let Identity { api_version, kind, .. } = &object.identity;
    if object.identity.group() != api_group() {
        return Ok(None);
    }
    match (api_version.as_str(), kind.as_str()) {
        (values::API_VERSION, values::KIND) => Ok(Some(RmqResource::Cluster)),
        (values::API_VERSION, SENTINEL) => Ok(Some(RmqResource::Sentinel)),
        _ => Err(unknown_kind_error(object).into()),
    }
}

/// Returns the documents whose text mentions `RocketMQCluster`. The documents are not parsed.
pub(super) fn candidate_documents(sources: &Sources, file: SourceId) -> Vec<Document<'_>> {
    let mut documents = documents::split(file, sources.text(file)).unwrap_or_default();
    documents.retain(|document| document.content().contains(values::KIND));
    documents
}

/// Returns a document as an input for [`values::load`].
pub(super) fn document_input(document: &Document<'_>) -> Input {
    Input::Document { source: document.source, span: document.location().span }
}

/// Returns the API group of the `RocketMQCluster` resource.
fn api_group() -> &'static str {
    values::API_VERSION.split('/').next().unwrap_or_default()
}

fn unknown_kind_error(object: &Object<'_>) -> Diagnostic {
    let Identity { api_version, kind, .. } = &object.identity;
    if kind.is_empty() {
        let message = msg!("an object with apiVersion `{}` has no `kind`", api_version.escape_debug());
        let location = object.node.get("apiVersion").and_then(|node| node.location);
        let error = Diagnostic::error(code::WRONG_KIND, message).at(location).path("kind");
        return error.help(msg!("add `kind: {}`, and check whether the document is truncated", values::KIND));
    }
    let is_known_kind = [values::KIND, SENTINEL].contains(&kind.as_str());
    let field = if is_known_kind { "apiVersion" } else { "kind" };
    let help = match nearest(kind, [values::KIND]) {
        Some(suggestion) if !is_known_kind => msg!("did you mean `{}`?", suggestion),
        _ => msg!("use `apiVersion: {}` and `kind: {}`", values::API_VERSION, values::KIND),
    };
    let message =
        msg!("`rmq` does not support kind `{}` with apiVersion `{}`", kind.escape_debug(), api_version.escape_debug());
    let location = object.node.get(field).and_then(|node| node.location);
    Diagnostic::error(code::WRONG_KIND, message).at(location).path(field).help(help)
}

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
    add_test_hook: bool,
) -> Report<ExpandedCluster> {
    let Report { value, mut diagnostics } = super::cluster(sources, &[input], release);
    let Some(mut cluster) = value else { return Report { value: None, diagnostics } };
    let mut take_objects = |report: Report<Vec<Rendered>>| {
        diagnostics.extend(report.diagnostics);
        report.value
    };
    let mut rendered = take_objects(super::render_selected(&cluster, &[]));
    if add_test_hook {
        cluster.annotations.extend(TEST_HOOK_ANNOTATIONS.map(|(key, value)| (key.to_owned(), value.to_owned())));
        let hook = take_objects(super::render_selected(&cluster, &["smoke-test".to_owned()]));
        rendered = rendered.zip(hook).map(|(rendered, hook)| [rendered, hook].concat());
    }
    diagnostics.sort();
    let node_ports = crate::cluster::node_ports::in_use(&cluster);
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
    let annotations = object.node.get("metadata").and_then(|metadata| metadata.get("annotations"));
    let hooks =
        annotations.and_then(|annotations| annotations.get(HELM_HOOK_ANNOTATION)).and_then(|hook| hook.as_str());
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
