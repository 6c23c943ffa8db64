//! Returns the commands that install a cluster.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::render::install_notes::{self, InstallMethod};
use serde::{Deserialize, Serialize};

use crate::request::Cluster;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Request {
    cluster: Cluster,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The installation instructions for each supported tool, such as Helm 3.
    ways: Vec<InstallMethod>,
}

/// Returns the commands that install the requested cluster, for each supported tool.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    pipeline::cluster_without_notes(sources, &inputs, &release)
        .map(|cluster| Response { ways: install_notes::install_methods(&cluster) })
}
