//! The web UI's equivalent of `rmq coredns custom`: prints the custom DNS config for a Kubernetes distribution.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::distribution::Distribution;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use serde::{Deserialize, Serialize};

use super::keyword::Keyword;
use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    distribution: Keyword<&'static Distribution>,
    /// The value of `--strategy`. Defaults to the strategy in the values, or else to the distribution's best strategy.
    strategy: Option<Strategy>,
    /// Whether the Kubernetes cluster runs a node-local DNS cache, as for `--nodelocaldns`.
    #[serde(default)]
    node_local: bool,
    /// The language of the generated comments.
    language: Language,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    output: String,
    /// Explanatory text to show next to `output`. Used only if the format of `output` cannot contain comments.
    beside: String,
}

/// Returns the distribution's custom DNS config in `output`, and any explanation to show next to it in `beside`.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let Request { cluster, distribution: Keyword(distribution), strategy, node_local, language } = request;
    let cluster = cluster.access(sources);
    let config = cluster.and_then(|cluster| distribution.custom(&cluster, strategy, node_local, language));
    config.map(|config| Response { output: config.text, beside: config.beside })
}
