//! The web UI's equivalent of `rmq coredns merge`: merges a cluster's host names into a Corefile.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::MergeAction;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use crate::request::{Cluster, File};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// The Corefile, or manifests that contain the Corefile in a ConfigMap.
    file: File,
    /// The change to make to the Corefile.
    #[serde(default)]
    job: Action,
    /// The value of `--strategy`. Defaults to the strategy in the values.
    strategy: Option<Strategy>,
}

/// How the Corefile is changed.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Action {
    /// Adds or updates the cluster's DNS names.
    #[default]
    Put,
    /// Removes the cluster's DNS names, as `--remove` does.
    Remove,
    /// Makes a node-local DNS cache forward queries for the cluster's names to CoreDNS, as `--nodelocaldns` does.
    NodeLocalDns,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// What `rmq coredns merge` would print.
    output: String,
    /// The text before the merge, for the diff view.
    before: String,
    /// The text after the merge, for the diff view.
    after: String,
}

/// Applies the requested action (`job`) to the Corefile. Returns the result, and the two texts for the diff view.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let cluster = request.cluster.access(sources);
    let file = sources.add(request.file.name, request.file.text);
    let merge_action = match request.job {
        // Without a strategy, `merge_corefile` uses the one in the values.
        Action::Put => request.strategy.map(MergeAction::Put),
        Action::Remove => Some(MergeAction::Remove),
        // Make the node-local DNS cache forward the cluster's names to CoreDNS.
        Action::NodeLocalDns => Some(MergeAction::AskCoreDns),
    };
    let merged = cluster.and_then(|cluster| pipeline::merge_corefile(&cluster, sources, file, merge_action, None));
    merged.map(|merged| {
        let (before, after) = merged.compared;
        Response { output: merged.text, before, after }
    })
}
