//! `rmq lint`.

use rmq::analysis::lint::{self, Left};
use rmq::diagnostic::source::{Location, SourceId, Sources, Span};
use rmq::diagnostic::{Diagnostics, Report, Sentence};
use rmq::i18n::Language;
use rmq::k8s::documents;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use super::tongue;
use crate::request::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The files, which are looked at together.
    files: Vec<Text>,
    /// The language of `unseen`.
    language: Option<Language>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// How much of RocketMQ there is: without any, silence means nothing.
    seen: usize,
    /// Whose config could not be checked, each with the reason.
    unseen: Vec<String>,
    /// The tool that has to make manifests of a file first.
    tool: Option<&'static str>,
}

/// Adds files without the terminal output that was pasted with them, and returns the findings about it.
pub(super) fn add_pasted(files: Vec<Text>, sources: &mut Sources) -> (Vec<SourceId>, Diagnostics) {
    let mut notices = Diagnostics::new();
    let add = |file: Text| {
        let (source, found) = documents::add_pasted(sources, file.name, file.text);
        notices.extend(found);
        source
    };
    (files.into_iter().map(add).collect(), notices)
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let (files, notices) = add_pasted(request.files, sources);
    let mut done = pipeline::lint(sources, &files);
    if done.left.is_empty() {
        done.findings.extend(notices);
    }
    let tool = done.left.iter().find_map(|(_, left)| match left {
        Left::Template | Left::ChartValues => Some("helm"),
        Left::Kustomization => Some("kustomize"),
        Left::Compose | Left::Settings => None,
    });
    let said = |english: &Sentence| (tongue(request.language).sentence)(english).unwrap_or_else(|| english.to_string());
    let unseen = done.unseen_said.iter().map(said).collect();
    let mut diagnostics = lint::known(sources, &files, &done.findings);
    for (source, left) in &done.left {
        diagnostics.push(left.refuse(sources, Location { source: *source, span: Span::new(0, 0) }));
    }
    Report { value: Some(Response { seen: done.seen, unseen, tool }), diagnostics }
}
