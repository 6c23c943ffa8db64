//! The web UI's equivalent of `rmq coredns hosts|zone|rewrite`: prints CoreDNS config for a cluster's host names.

use rmq::clients::coredns::{PORT, Strategy};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::pipeline;
use serde::Deserialize;

use super::Output;
use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// How CoreDNS resolves the cluster's host names. Defaults to the strategy in the values.
    strategy: Option<Strategy>,
    /// The language of the generated comments.
    language: Language,
}

/// Returns the CoreDNS config that resolves the host names of the requested cluster.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Output> {
    let Request { cluster, strategy, language } = request;
    let cluster = cluster.access(sources);
    let lines = cluster.and_then(|cluster| pipeline::coredns(&cluster, strategy, PORT, language));
    lines.map(|output| Output { output })
}
