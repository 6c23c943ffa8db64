//! `rmq post-render`.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::report;
use rmq::output::results;
use rmq::pipeline::{self, PostRendered};
use rmq::post_render::Config;
use serde::{Deserialize, Serialize};

use crate::request::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The stream.
    stream: Text,
    /// `--harden`.
    #[serde(default)]
    harden: bool,
    /// `--namespace`.
    namespace: Option<String>,
    /// The language of the report.
    language: Option<Language>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    output: String,
    /// What `--report` writes.
    report: String,
    /// The same report, grouped by object.
    sections: Vec<report::Section>,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let stream = sources.add(request.stream.name, request.stream.text);
    let release = RequestedRelease { name: None, namespace: request.namespace, helm_namespace: None };
    let done = pipeline::post_render_config(sources, stream, None).and_then(|config| {
        let config = Config { harden: config.harden || request.harden, ..config };
        pipeline::post_render(sources, stream, &config, &release)
    });
    let tongue = super::tongue(request.language);
    let report = report::text_in(sources, &done, tongue);
    let list = results::resource_list(sources, stream, &done);
    let output = |done: PostRendered| list.unwrap_or_else(|| done.texts(sources.text(stream)).collect());
    done.map(|done| Response { sections: report::outline(sources, &done, tongue), output: output(done), report })
}
