//! `rmq coredns merge`.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::Job;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use crate::request::{Cluster, Text};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// The Corefile, or manifests with the ConfigMap that holds it.
    file: Text,
    #[serde(default)]
    job: Wish,
    /// `--strategy`; absent: the one of the values.
    strategy: Option<Strategy>,
}

/// What is done with the names.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Wish {
    /// They are put in.
    #[default]
    Put,
    /// `--remove`.
    Remove,
    /// `--nodelocaldns`.
    NodeLocalDns,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    output: String,
    /// What a person compares.
    before: String,
    after: String,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let cluster = request.cluster.access(sources);
    let file = sources.add(request.file.name, request.file.text);
    let job = match request.job {
        Wish::Put => request.strategy.map(Job::Put),
        Wish::Remove => Some(Job::Remove),
        Wish::NodeLocalDns => Some(Job::AskCoreDns),
    };
    let merged = cluster.and_then(|cluster| pipeline::merge_corefile(&cluster, sources, file, job, None));
    merged.map(|merged| {
        let (before, after) = merged.compared;
        Response { output: merged.text, before, after }
    })
}
