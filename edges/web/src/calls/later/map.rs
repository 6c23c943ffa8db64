//! Draws a cluster diagram like `rmq addresses -o svg`, and simulates node or Pod failures like `rmq survives`.

use rmq::analysis::survival::{Failure, Setup};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{self, Diagram, SvgOptions, Width};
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
    /// The nodes and Pods that fail, as for `--without`. If empty, every single-node failure is assessed.
    #[serde(default)]
    without: Vec<String>,
    /// True if the nodes in the values are placeholders instead of real nodes. The diagram marks them as examples.
    #[serde(default)]
    examples: bool,
}

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Response {
    svg: String,
    /// The report on the failure, or the reason why its outcome is unknown.
    outcome: String,
    /// Whether the cluster tolerates the failure, or `None` if the outcome is unknown.
    is_survived: Option<bool>,
    /// The failed nodes and Pods: the request's `without`, minus names that do not exist in the cluster.
    without: Vec<String>,
}

/// The response for a diagram that does not support failure simulation.
impl From<String> for Response {
    fn from(svg: String) -> Self {
        Self { svg, ..Self::default() }
    }
}

/// Draws the diagram of the requested cluster, with the outcome of the simulated failure.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    let mut report = pipeline::cluster_without_notes(sources, &inputs, &release);
    let Some(cluster) = report.value.take() else { return Report::failed(report.diagnostics) };
    let diagram = Diagram::from_cluster(&cluster, &report.diagnostics);
    let diagram = if request.examples { diagram.with_example_nodes() } else { diagram };
    let options = SvgOptions { width: request.width, language: request.language, is_alone: false };
    Report::ok(draw_with_failure_outcome(diagram, Setup::from(&cluster), options, request.without))
        .prepend(report.diagnostics)
}

/// Draws a diagram, and reports the outcome when the nodes and Pods in `without` fail.
pub(crate) fn draw_with_failure_outcome(
    diagram: Diagram,
    setup: Setup,
    options: SvgOptions,
    without: Vec<String>,
) -> Response {
    let model = setup.model();
    let label = |name: &String| diagram.label(name, options.language).or_else(|| model.has(name).then(|| name.clone()));
    // Drop unknown node and Pod names: the user may have edited the input after selecting them.
    let without: Vec<String> = without.into_iter().filter(|name| label(name).is_some()).collect();
    let labels = without.iter().filter_map(label).collect();
    // The assessment needs the node and Pod names, but the report prints their translated labels.
    let [failure, labelled_failure] = if without.is_empty() {
        [Failure::OneNode, Failure::OneNode]
    } else {
        [Failure::Named(without.clone()), Failure::Named(labels)]
    };
    let assessment = setup.with_nodes(&without).assess(&failure);
    let diagram =
        if without.is_empty() { diagram } else { diagram.with_assessment(&without, assessment.as_ref().ok()) };
    Response {
        svg: diagram::svg(&diagram, options),
        is_survived: assessment.as_ref().ok().map(|assessment| assessment.outcome().is_survived()),
        outcome: assessment.map_or_else(String::from, |assessment| {
            survival::report(&[(&labelled_failure, &assessment)], options.language)
        }),
        without,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::response::respond;

    #[test]
    fn names_that_no_longer_exist_are_ignored() {
        let response_without = |names: &[&str]| -> serde_json::Value {
            let request = serde_json::json!({"cluster": {}, "width": "wide", "language": "en", "without": names});
            serde_json::from_str(&respond(&request.to_string(), handle).unwrap()).unwrap()
        };
        assert_eq!(response_without(&["node9"]), response_without(&[]));
        assert_eq!(response_without(&["node9", "rocketmq-broker-0"]), response_without(&["rocketmq-broker-0"]));
    }
}
