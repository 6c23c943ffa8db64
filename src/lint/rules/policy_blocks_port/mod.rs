//! A `NetworkPolicy` that blocks DNS, a connection between components, or a client port.
//!
//! The check needs the analysis of which connections the policies allow, so it runs in `pipeline::lint`.

use super::Rule;
use crate::diagnostic::Code;

pub(crate) const CODE: Code = Code { number: 520, name: "policy-blocks-port" };

pub(super) const RULE: Rule =
    Rule { code: CODE, blocks_production: false, model_check: None, manifest_checks: &[], suppresses: &[] };
