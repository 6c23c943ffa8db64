//! Two RocketMQ clusters, or two workloads pinned to one node, that use the same host port.
//!
//! The check compares ports across values files and manifests, so it runs in `pipeline::lint`.

use super::Rule;
use crate::diagnostic::Code;

pub(crate) const CODE: Code = Code { number: 521, name: "host-port-clash" };

/// This rule lists no checks, because `pipeline::lint` compares the host ports of all inputs itself.
pub(super) const RULE: Rule =
    Rule { code: CODE, blocks_production: false, model_check: None, manifest_checks: &[], suppresses: &[] };
