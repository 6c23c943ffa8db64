//! Recognizes the objects of `rmq`'s API group among manifests.

use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::k8s::documents::{self, Document, Identity, Object};
use crate::values::{self, Input};

/// The `kind` of a placeholder object that the post-renderer removes.
///
/// Without the post-renderer, Helm fails on this unknown kind, so the name is worded as an error message.
pub(crate) const SENTINEL: &str = "InstallWithRmqPostRenderer";

/// A resource in the API group of `rmq`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RmqResource {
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
pub(crate) fn classify(object: &Object<'_>) -> Result<Option<RmqResource>, Diagnostics> {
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
pub(crate) fn candidate_documents(sources: &Sources, file: SourceId) -> Vec<Document<'_>> {
    let mut documents = documents::split(file, sources.text(file)).unwrap_or_default();
    documents.retain(|document| document.content().contains(values::KIND));
    documents
}

/// Returns a document as an input for [`values::load`].
pub(crate) fn document_input(document: &Document<'_>) -> Input {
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
        Some(suggestion) if !is_known_kind => Message::suggestion(kind, suggestion),
        _ => msg!("use `apiVersion: {}` and `kind: {}`", values::API_VERSION, values::KIND),
    };
    let message =
        msg!("`rmq` does not support kind `{}` with apiVersion `{}`", kind.escape_debug(), api_version.escape_debug());
    let location = object.node.get(field).and_then(|node| node.location);
    Diagnostic::error(code::WRONG_KIND, message).at(location).path(field).help(help)
}
