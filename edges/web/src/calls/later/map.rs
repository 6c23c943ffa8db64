//! `rmq addresses -o svg`, and `rmq survives` for what is taken away on the map.

use rmq::analysis::survival::{Loss, Setup};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{self, Look, Picture, Width};
use rmq::output::survival;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    cluster: Cluster,
    width: Width,
    language: Language,
    /// `--without`; with nothing, any one node.
    #[serde(default)]
    without: Vec<String>,
    /// True while the nodes are those of an example.
    #[serde(default)]
    examples: bool,
}

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Response {
    svg: String,
    /// What comes of the loss, the answer first; or why that cannot be told.
    outcome: String,
    /// Nothing where it cannot be told.
    is_survived: Option<bool>,
    /// What is taken away: of what was asked for, what is still there.
    without: Vec<String>,
}

/// A picture of which nothing can be taken away.
impl From<String> for Response {
    fn from(svg: String) -> Self {
        Self { svg, ..Self::default() }
    }
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    let mut report = pipeline::known(sources, &inputs, &release);
    let Some(cluster) = report.value.take() else { return Report::failed(report.diagnostics) };
    let picture = Picture::of(&cluster, &report.diagnostics);
    let picture = if request.examples { picture.of_examples() } else { picture };
    let look = Look { width: request.width, language: request.language, is_alone: false };
    Report::done(told(picture, Setup::from(&cluster), look, request.without)).after(report.diagnostics)
}

/// Draws a picture, and tells what comes of a loss.
pub(crate) fn told(picture: Picture, setup: Setup, look: Look, without: Vec<String>) -> Response {
    let model = setup.model();
    let label = |name: &String| picture.label(name, look.language).or_else(|| model.has(name).then(|| name.clone()));
    // What was taken away may be gone from the text since.
    let without: Vec<String> = without.into_iter().filter(|name| label(name).is_some()).collect();
    let labels = without.iter().filter_map(label).collect();
    let [loss, said] = if without.is_empty() {
        [Loss::OneNode, Loss::OneNode]
    } else {
        [Loss::Named(without.clone()), Loss::Named(labels)]
    };
    let assessment = setup.with_nodes(&without).assess(&loss);
    let picture = if without.is_empty() { picture } else { picture.after(&without, assessment.as_ref().ok()) };
    Response {
        svg: diagram::svg(&picture, look),
        is_survived: assessment.as_ref().ok().map(|assessment| assessment.outcome().is_survived()),
        outcome: assessment.map_or_else(String::from, |one| survival::report(&[(&said, &one)], look.language)),
        without,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::answer::respond;

    #[test]
    fn what_is_no_longer_there_is_not_taken_away() {
        let without = |names: &[&str]| -> serde_json::Value {
            let request = serde_json::json!({"cluster": {}, "width": "wide", "language": "en", "without": names});
            serde_json::from_str(&respond(&request.to_string(), answer).unwrap()).unwrap()
        };
        assert_eq!(without(&["node9"]), without(&[]));
        assert_eq!(without(&["node9", "rocketmq-broker-0"]), without(&["rocketmq-broker-0"]));
    }
}
