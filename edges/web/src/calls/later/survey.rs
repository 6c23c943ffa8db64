//! `rmq addresses -o svg` and `rmq survives`, for manifests of anyone.

use std::collections::BTreeMap;

use rmq::analysis::lint;
use rmq::analysis::survival::Setup;
use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{self, Look, Picture, Width};
use rmq::pipeline;
use rmq::values::Input;
use serde::Deserialize;

use super::lint::add_pasted;
use super::map::{Response, told};
use crate::request::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    /// The files, which are looked at together.
    files: Vec<Text>,
    width: Width,
    language: Language,
    /// `--without`; with nothing, any one node.
    #[serde(default)]
    without: Vec<String>,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    // The `lint` call reports what was pasted with the files.
    let (files, _) = add_pasted(request.files, sources);
    let look = Look { width: request.width, language: request.language, is_alone: false };
    let survey = pipeline::survey(sources, &files);
    if let Some(mut survey) = survey.value {
        let found = survey.faults.iter().map(|fault| fault.finding.clone()).collect();
        let reported = lint::known(sources, &files, &found);
        let mut by_location: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for finding in reported.iter() {
            by_location.entry(finding.location).or_default().push(finding);
        }
        survey
            .faults
            .retain(|fault| by_location.get(&fault.finding.location).is_some_and(|all| all.contains(&&fault.finding)));
        let picture = Picture::of_manifests(&survey.model, survey.access.as_ref(), &survey.faults);
        let inputs: Vec<Input> = files.iter().copied().map(Input::File).collect();
        let picture = checked(picture, sources, &inputs);
        let setup = pipeline::setup(sources, &inputs, &RequestedRelease::default()).value;
        return Report::done(told(picture, setup.unwrap_or_else(|| survey.model.into()), look, request.without));
    }
    let linted = pipeline::lint(sources, &files);
    let Some(file) = files.first().filter(|_| linted.seen > 0) else { return Report::failed(survey.diagnostics) };
    // Values are a file, or a document in what `helm template` prints of our chart.
    let values = [pipeline::cluster_documents(sources, *file).into_iter().next().unwrap_or(Input::File(*file))];
    let Report { value, diagnostics } = pipeline::known(sources, &values, &RequestedRelease::default());
    if let Some(cluster) = value {
        let setup = pipeline::setup(sources, &values, &RequestedRelease::default()).value;
        let setup = setup.unwrap_or_else(|| Setup::from(&cluster));
        return Report::done(told(
            checked(Picture::of(&cluster, &diagnostics), sources, &values),
            setup,
            look,
            request.without,
        ));
    }
    match Picture::of_config(sources.text(*file), &lint::known(sources, &files, &linted.findings)) {
        Some(picture) => Report::done(Response::from(diagram::svg(&picture, look))),
        None => Report::failed(diagnostics),
    }
}

fn checked(picture: Picture, sources: &Sources, inputs: &[Input]) -> Picture {
    pipeline::connectivity(sources, inputs, &RequestedRelease::default()).value.iter().fold(picture, Picture::checked)
}
