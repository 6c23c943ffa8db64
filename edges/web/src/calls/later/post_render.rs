//! The web UI's equivalent of `rmq post-render`: edits rendered manifests, and reports the changes.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::report;
use rmq::output::results;
use rmq::pipeline::{self, PostRendered};
use rmq::post_render::Config;
use serde::{Deserialize, Serialize};

use crate::request::File;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The manifests, as multi-document YAML.
    stream: File,
    /// Whether to harden third-party RocketMQ workloads, as `--harden` does.
    #[serde(default)]
    harden: bool,
    /// The namespace of the release, as for `--namespace`.
    namespace: Option<String>,
    /// The language of the report.
    language: Option<Language>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The post-rendered manifests.
    output: String,
    /// The report of the changes, as `--report` writes it.
    report: String,
    /// The report of the changes, grouped by Kubernetes object.
    sections: Vec<report::Section>,
}

/// Post-renders the manifests in the request, and returns them with a report of the changes.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let stream = sources.add(request.stream.name, request.stream.text);
    let release = RequestedRelease { name: None, namespace: request.namespace, helm_namespace: None };
    let result = pipeline::post_render_config(sources, stream, None).and_then(|config| {
        let config = Config { harden: config.harden || request.harden, ..config };
        pipeline::post_render(sources, stream, &config, &release)
    });
    let translator = super::translator(request.language);
    let report = report::text(sources, &result, translator);
    // If the input is a KRM function's `ResourceList`, the output is one too. Otherwise it is multi-document YAML.
    let resource_list_output = results::resource_list(sources, stream, &result);
    let output_text =
        |result: PostRendered| resource_list_output.unwrap_or_else(|| result.texts(sources.text(stream)).collect());
    result.map(|result| Response {
        sections: report::outline(sources, &result, translator),
        output: output_text(result),
        report,
    })
}
