//! `rmq plan` on changes of values, of third-party manifests and of live objects.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

mod access;
mod access_model;
mod agent;
#[cfg(feature = "cli")]
mod command;
mod consumer_groups;
mod findings;
mod gate;
mod live;
mod manifests;
mod output;
mod retention;
mod sweep;
mod topics;
mod values;
mod zones;

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::pipeline;
use rmq::plan::{Plan, Severity};
use rmq::values::Input;

/// Assesses the change between two texts, each values or manifests. On failure, returns the formatted diagnostics.
fn try_assess(old: &str, new: &str) -> Result<Plan, String> {
    let mut sources = Sources::new();
    let [old, new] = [old, new].map(|text| Input::File(sources.add("values.yaml", text)));
    let report = pipeline::assess(&sources, &[old], &[new], &RequestedRelease::default());
    report.value.ok_or_else(|| rmq::output::concise::lines(&sources, &report.diagnostics))
}

fn assess(old: &str, new: &str) -> Plan {
    try_assess(old, new).unwrap_or_else(|error| panic!("{error}"))
}

fn plan_text(assessment: &Plan) -> String {
    rmq::output::plan::text(assessment, Language::English)
}

/// Returns the severity of the first effect, because a plan lists its effects worst first.
fn worst_severity(assessment: &Plan) -> Option<Severity> {
    assessment.effects.first().map(|effect| effect.severity)
}

/// Renders values with an optional `--set-json` expression. Returns `None` if the values are invalid.
fn try_render(values: &str, set_json: Option<&str>) -> Option<String> {
    let mut sources = Sources::new();
    let mut inputs = vec![Input::File(sources.add("values.yaml", values))];
    inputs.extend(set_json.map(|expression| Input::SetJson(sources.add("--set-json[0]", expression))));
    let manifests = pipeline::render(&sources, &inputs, &RequestedRelease::default(), &[]).value?;
    Some(rmq::output::manifest::yaml(&manifests.objects))
}

fn render(values: &str) -> String {
    try_render(values, None).unwrap()
}

/// Applies each `(old, new)` replacement. Panics if an `old` text is missing.
fn apply_replacements(text: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(text.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "no match: {old}");
        text.replace(old, new)
    })
}

/// Reads a file by its path relative to the repository root.
fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Compares a text with a golden file, apart from the hashes of the agent's build.
fn assert_golden(path: &str, actual: &str) {
    casebook::assert_golden(format!("{}/{path}", env!("CARGO_MANIFEST_DIR")), &support::mask_agent_build(actual));
}
