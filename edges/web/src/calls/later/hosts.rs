//! `rmq hosts`.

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
    /// `--os`.
    os: Os,
    /// `--block`.
    #[serde(default)]
    block: bool,
}

pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Output> {
    let form = if request.block { Form::Block } else { Form::Lines };
    let lines = request.cluster.access(sources).try_map(|cluster| hosts::lines(&cluster, request.os, form));
    lines.map(|output| Output { output })
}
