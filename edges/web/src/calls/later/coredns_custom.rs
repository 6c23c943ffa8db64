//! `rmq coredns custom`.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::distribution::Distribution;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use serde::{Deserialize, Serialize};

use super::word::Word;
use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    distribution: Word<&'static Distribution>,
    /// `--strategy`; absent: the one of the values, else the best for the distribution.
    strategy: Option<Strategy>,
    /// `--nodelocaldns`.
    #[serde(default)]
    node_local: bool,
    /// That of the comments.
    language: Language,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    output: String,
    /// Comments on a text that can hold none.
    beside: String,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let Request { cluster, distribution, strategy, node_local, language } = request;
    let cluster = cluster.access(sources);
    let printed = cluster.and_then(|cluster| distribution.0.custom(&cluster, strategy, node_local, language));
    printed.map(|printed| Response { output: printed.text, beside: printed.beside })
}
