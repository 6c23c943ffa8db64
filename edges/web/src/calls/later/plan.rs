//! `rmq plan`.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::output::assessment;
use rmq::pipeline;
use rmq::settings::Language;
use rmq::source::Sources;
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
    let [old, new] = [old, new].map(|file| Input::File(sources.add(file.name, file.text)));
    let release = RequestedRelease { name, namespace, helm_namespace: None };
    pipeline::assess(sources, &old, &new, &release).map(|done| Output { output: assessment::text(&done, language) })
}
