//! The web UI's equivalent of `rmq status FILE`: assesses a pasted snapshot.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::{Health, output, pipeline};
use serde::{Deserialize, Serialize};

use super::translator;
use crate::request::File;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    snapshot: File,
    /// The language of `Response::overview` and `Response::coverage`.
    language: Option<Language>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    health: Health,
    /// The verdict line and the table of broker groups.
    overview: String,
    /// The parts of `overview`, starting with the verdict.
    sections: Vec<String>,
    /// The failed requests, and the checks that are unknown or do not apply.
    coverage: String,
}

/// Assesses the health of a running cluster from a snapshot file. Its problems become the report's diagnostics.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let file = sources.add(request.snapshot.name, request.snapshot.text);
    let translator = translator(request.language);
    pipeline::status(sources, file, &[]).and_then(|status| {
        let overview = output::status::overview(&status, translator);
        let coverage = output::status::coverage(&status, translator);
        let sections = output::status::overview_sections(&status, translator);
        let response = Response { health: status.health, overview, sections, coverage };
        Report { value: Some(response), diagnostics: status.findings }
    })
}
