//! `rmq plan`.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::k8s::documents;
use rmq::output::assessment;
use rmq::pipeline;
use rmq::values::Input;
use serde::Deserialize;

use super::Output;
use crate::request::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// OLD.
    old: Text,
    /// NEW.
    new: Text,
    /// `--name`.
    name: Option<String>,
    /// `--namespace`.
    namespace: Option<String>,
    /// The language of the answer.
    language: Language,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Output> {
    let Request { old, new, name, namespace, language } = request;
    let [(old, mut notices), (new, more)] = [old, new].map(|file| documents::add_pasted(sources, file.name, file.text));
    notices.extend(more);
    let release = RequestedRelease { name, namespace, helm_namespace: None };
    let assessment = pipeline::assess(sources, &Input::File(old), &Input::File(new), &release).after(notices).sound();
    assessment.map(|done| Output { output: assessment::text(&done, language) })
}
