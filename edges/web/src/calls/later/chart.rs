//! The web UI's equivalent of `rmq render -o chart`: exports a cluster as a Helm chart.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::output::chart;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use crate::request::Cluster;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Request {
    cluster: Cluster,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    files: Vec<ChartFile>,
}

#[derive(Debug, Serialize)]
struct ChartFile {
    /// The path in a chart archive, which starts with the name of the chart.
    name: String,
    text: String,
}

/// Returns the files of the chart for the requested cluster.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    chart::export(pipeline::helm_release(sources, &inputs, &release), None).map(|chart| {
        let mut files = Vec::new();
        for file in chart.files {
            files.push(ChartFile { name: format!("{}/{}", chart.name, file.name), text: file.text });
        }
        Response { files }
    })
}
