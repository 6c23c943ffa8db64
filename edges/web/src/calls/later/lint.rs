//! The web UI's equivalent of `rmq lint`: checks manifests and config files.

use rmq::diagnostic::source::{Location, SourceId, Sources, Span};
use rmq::diagnostic::{Diagnostics, Message, Report};
use rmq::i18n::Language;
use rmq::k8s::documents;
use rmq::lint::{self, SkippedFile};
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use super::translator;
use crate::request::File;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The files, which are linted together.
    files: Vec<File>,
    /// The language of the messages in `Response::unseen`.
    language: Option<Language>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The number of RocketMQ components found. 0 means that nothing was checked, so an empty result proves nothing.
    seen: usize,
    /// The components whose config could not be checked, each with the reason.
    unseen: Vec<String>,
    /// `helm` or `kustomize`, if a file was skipped because that tool must render it into manifests first.
    tool: Option<&'static str>,
}

/// Adds files to `sources`, and strips any terminal output that was pasted with them. Returns the IDs of the files, and
/// notices about the stripped text.
pub(super) fn add_pasted_files(files: Vec<File>, sources: &mut Sources) -> (Vec<SourceId>, Diagnostics) {
    let mut paste_notices = Diagnostics::new();
    let add = |file: File| {
        let (source, diagnostics) = documents::add_pasted(sources, file.name, file.text);
        paste_notices.extend(diagnostics);
        source
    };
    (files.into_iter().map(add).collect(), paste_notices)
}

/// Lints the files together. Each file that cannot be linted, such as an unrendered Helm template, becomes an error.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (files, paste_notices) = add_pasted_files(request.files, sources);
    let mut result = pipeline::lint(sources, &files);
    let skipped_files = &result.left;
    if skipped_files.is_empty() {
        result.findings.extend(paste_notices);
    }
    // The tool that must first render a skipped file into manifests.
    let tool = skipped_files.iter().find_map(|(_, skipped)| match skipped {
        SkippedFile::Template | SkippedFile::ChartValues => Some("helm"),
        SkippedFile::Kustomization => Some("kustomize"),
        SkippedFile::Compose | SkippedFile::Settings => None,
    });
    let translate =
        |message: &Message| (translator(request.language).sentence)(message).unwrap_or_else(|| message.to_string());
    let unchecked_components = result.unseen.iter().map(translate).collect();
    let component_count = result.seen;
    let mut diagnostics = lint::apply_ignores(sources, &files, &result.findings);
    for (source, skipped) in skipped_files {
        diagnostics.push(skipped.to_error(sources, Location { source: *source, span: Span::new(0, 0) }));
    }
    Report { value: Some(Response { seen: component_count, unseen: unchecked_components, tool }), diagnostics }
}
