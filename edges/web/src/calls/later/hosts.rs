//! The web UI's equivalent of `rmq hosts`: prints hosts file entries for a cluster.

use rmq::clients::hosts::{self, Form, Os};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use serde::Deserialize;

use super::Output;
use crate::request::Cluster;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// The operating system that the hosts file is for, as for `--os`.
    os: Os,
    /// Whether to wrap the entries in BEGIN and END marker comments, as `--block` does.
    #[serde(default)]
    block: bool,
}

pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Output> {
    let form = if request.block { Form::Block } else { Form::Lines };
    let lines = request.cluster.access(sources).try_map(|cluster| hosts::lines(&cluster, request.os, form));
    lines.map(|output| Output { output })
}
