//! Tests the analysis of whether clients can connect, on manifests and on the values that render them.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

mod parity;
mod programs;
mod verdicts;

use rmq::clients::connectivity::Connectivity;
use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::{Position, Verdict};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;

/// A third-party cluster with one name server and two brokers, which only in-cluster clients can reach.
const MANIFESTS: &str = include_str!("cluster.yaml");

const CLIENT_LOCATIONS: [Position; 4] =
    [Position::SameNamespace, Position::OtherNamespace, Position::OtherCluster, Position::Outside];

/// Calls `pipeline_fn` with `text` as the only input file and `mq` as the namespace.
fn run_pipeline<T>(
    text: &str,
    pipeline_fn: impl FnOnce(&Sources, &[Input], &RequestedRelease) -> Report<T>,
) -> Report<T> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("input.yaml", text));
    pipeline_fn(
        &sources,
        &[input],
        &RequestedRelease { namespace: Some("mq".to_owned()), ..RequestedRelease::default() },
    )
}

fn analyze_connectivity(text: &str) -> Connectivity {
    let report = run_pipeline(text, pipeline::connectivity);
    assert!(report.value.is_some(), "{text}\n{:?}", report.diagnostics);
    report.value.unwrap()
}

/// Returns three words, such as `yes may no`, for clients in the same namespace, in other namespaces and outside.
/// - `yes`, `no`: clients can or cannot connect.
/// - `only`: a NetworkPolicy allows only some clients.
/// - `may`: the result is uncertain.
/// - `names`: clients can connect once the advertised names resolve.
fn verdict_summary(connectivity: &Connectivity) -> String {
    let verdict = |position| {
        let answer = connectivity.answer(position);
        let is_restricted = rmq::output::reach::answer_json(&answer).contains("onlyFrom");
        match answer.reach.verdict {
            Verdict::Fails => "no",
            _ if is_restricted => "only",
            _ if answer.reach.is_unsure => "may",
            Verdict::Works => "yes",
            Verdict::WorksWithNames => "names",
        }
    };
    [Position::SameNamespace, Position::OtherNamespace, Position::Outside].map(verdict).join(" ")
}

/// Replaces the first occurrence of each `old` text with its `new` text. Panics if an `old` text is missing.
fn apply_replacements(text: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(text.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    })
}
