//! Two clusters or pinned workloads that use the same port on a node.
//!
//! The check compares the ports of values with those of manifests, so it runs in `pipeline::lint`.

use super::Rule;
use crate::diagnostic::Code;

pub(crate) const CODE: Code = Code { number: 521, name: "host-port-clash" };

pub(super) const RULE: Rule = Rule { code: CODE, model: None, manifests: &[], suppresses: &[] };
