//! A workload that is defined twice in one file. `pipeline::lint` detects the duplicate while loading the files.

use super::Rule;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Workload;

pub(crate) const CODE: Code = Code { number: 123, name: "object-twice" };

pub(super) const RULE: Rule =
    Rule { code: CODE, blocks_production: false, model_check: None, manifest_checks: &[], suppresses: &[] };

/// Returns the finding for a workload that a later definition in the same file overrides.
pub(crate) fn duplicate_workload_finding(workload: &Workload) -> Diagnostic {
    let message = msg!(
        "duplicate object: {} is defined again below, and only the last definition takes effect",
        workload.identity
    );
    Diagnostic::error(CODE, message).at(workload.location).help("rename or remove one of them")
}
