//! Returns the commands that install a cluster.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::render::install_notes::{self, Way};
use serde::{Deserialize, Serialize};

use crate::request::Cluster;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Request {
    cluster: Cluster,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    ways: Vec<Way>,
}

pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    pipeline::known(sources, &inputs, &release).map(|cluster| Response { ways: install_notes::ways(&cluster) })
}
