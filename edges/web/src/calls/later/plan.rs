//! The web UI's equivalent of `rmq plan`: predicts the effect of a change on a running cluster.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::k8s::documents;
use rmq::output::plan;
use rmq::pipeline;
use rmq::values::Input;
use serde::Deserialize;

use super::Output;
use crate::request::File;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The manifests or values before the change.
    old: File,
    /// The manifests or values after the change.
    new: File,
    /// The release name, as for `--name`.
    name: Option<String>,
    /// The namespace of the release, as for `--namespace`.
    namespace: Option<String>,
    /// The language of the report.
    language: Language,
}

/// Describes the effect on a running cluster of changing from the `old` to the `new` manifests or values.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Output> {
    let Request { old, new, name, namespace, language } = request;
    // `add_pasted` strips terminal output that was pasted with a file, and returns notices about it.
    let (old, mut notices) = documents::add_pasted(sources, old.name, old.text);
    let (new, new_notices) = documents::add_pasted(sources, new.name, new.text);
    notices.extend(new_notices);
    let release = RequestedRelease { name, namespace, helm_namespace: None };
    let assessment =
        pipeline::assess(sources, &Input::File(old), &Input::File(new), &release).prepend(notices).fail_on_errors();
    assessment.map(|assessment| Output { output: plan::text(&assessment, language) })
}
