//! The web UI's equivalent of `rmq client`: generates an example client program.

use rmq::clients::code::{self, File, Language};
use rmq::cluster::reach::Position;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use serde::{Deserialize, Serialize};

use super::keyword::Keyword;
use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// The programming language of the client, as for `--lang`.
    language: Keyword<&'static Language>,
    /// Where the client runs relative to the cluster, as for `--from`.
    from: Position,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    files: Vec<SourceFile>,
}

/// One source file of the example client.
#[derive(Debug, Serialize)]
struct SourceFile {
    name: &'static str,
    text: String,
}

pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let file = |File { name, text }| SourceFile { name, text };
    let cluster = request.cluster.connectivity(sources);
    let files = cluster.and_then(|cluster| code::program(&cluster, request.language.0, request.from));
    files.map(|files| Response { files: files.into_iter().map(file).collect() })
}
