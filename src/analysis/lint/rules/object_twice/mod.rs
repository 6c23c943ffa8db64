//! A workload that one file defines twice. `pipeline::lint` detects it while it loads the files.

use super::Rule;
use crate::analysis::discovery::Workload;
use crate::diagnostic::{Code, Diagnostic, msg};

pub(crate) const CODE: Code = Code { number: 123, name: "object-twice" };

pub(super) const RULE: Rule = Rule { code: CODE, model: None, manifests: &[], suppresses: &[] };

/// Returns the finding for a workload that a later definition in the same file overrides.
pub fn duplicate_workload_finding(workload: &Workload) -> Diagnostic {
    let message = msg!(
        "nothing comes of this object: {} stands once more below, and Kubernetes keeps the last",
        workload.identity
    );
    Diagnostic::error(CODE, message).at(workload.location).help("give them two names, or take one out")
}
