//! The web UI's equivalent of `rmq addresses --from`: reports whether a client at a location can reach the cluster.

use rmq::clients::connectivity::Answer;
use rmq::cluster::reach::Position;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::reach;
use serde::{Deserialize, Serialize};

use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// Where the client runs relative to the cluster, as for `--from`.
    from: Position,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The result as English text, as the command prints it.
    output: String,
    /// Whether and how the client can connect.
    reach: Answer,
    /// The Chinese explanation of why the client can or cannot connect.
    #[serde(rename = "reasonZh")]
    reason_zh: &'static str,
    /// The Chinese advice on how to make the cluster reachable.
    #[serde(rename = "remedyZh")]
    remedy_zh: Option<&'static str>,
}

/// Reports whether a client at `request.from` can connect: in English, plus the reason and remedy in Chinese (`_zh`).
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    request.cluster.connectivity(sources).map(|cluster| {
        let answer = cluster.answer(request.from);
        Response {
            output: reach::answer_text(&answer, Language::English),
            reason_zh: answer.reach.reason_zh,
            remedy_zh: answer.reach.remedy_zh,
            reach: answer,
        }
    })
}
