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

/// Generates the source files of an example client, for the requested language and client location.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let Request { cluster, language: Keyword(language), from: client_position } = request;
    let to_source_file = |File { name, text }| SourceFile { name, text };
    let connectivity = cluster.connectivity(sources);
    let files = connectivity.and_then(|connectivity| code::program(&connectivity, language, client_position));
    files.map(|files| Response { files: files.into_iter().map(to_source_file).collect() })
}
