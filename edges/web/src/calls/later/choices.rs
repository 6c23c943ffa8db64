//! Lists the valid values for the enumerated fields of other requests.

use rmq::clients::code;
use rmq::clients::coredns::{Strategy, distribution};
use rmq::clients::hosts::Os;
use rmq::cluster::reach::Position;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use serde::{Deserialize, Serialize};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The ways in which CoreDNS can resolve host names, as for `--strategy`.
    strategies: &'static [&'static str],
    /// The Kubernetes distributions that `rmq coredns custom` supports.
    distributions: Vec<Choice>,
    /// The programming languages of the example clients, as for `--lang`.
    languages: Vec<&'static str>,
    /// The client locations, as for `--from`.
    positions: &'static [&'static str],
    /// The operating systems, as for `--os`.
    systems: &'static [&'static str],
}

/// A valid value and its display name.
#[derive(Debug, Serialize)]
struct Choice {
    /// The keyword that requests use, such as `k3s`.
    word: &'static str,
    title: &'static str,
}

/// Lists the valid values of each enumerated request field. A `word` is the keyword by which a request selects a value.
pub(crate) fn handle(_: Request, _: &mut Sources) -> Report<Response> {
    let response = Response {
        strategies: Strategy::NAMES,
        distributions: distribution::ALL.iter().map(|entry| Choice { word: entry.word, title: entry.title }).collect(),
        languages: code::ALL.iter().map(|language| language.word).collect(),
        positions: Position::NAMES,
        systems: Os::NAMES,
    };
    Report::ok(response)
}
