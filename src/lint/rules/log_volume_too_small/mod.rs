//! A log volume that is too small for the retained log files.
//!
//! Sources:
//! - Kubernetes documentation, "Volumes" (`emptyDir`, `sizeLimit`).

use super::{ModelCheck, Rule};
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::k8s::size::format_mebibytes;

pub(crate) const CODE: Code = Code { number: 603, name: "log-volume-too-small" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

const MIN_LOG_VOLUME_BYTES: u64 = 64 * 1024 * 1024;

/// Reports each log volume whose size limit is too small. `model.source.select_message` uses its first text if the input
/// is values, and its second for manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for size in model.log_volumes.iter().filter(|size| size.value < MIN_LOG_VOLUME_BYTES) {
        diagnostics.push(
            size.error(CODE, msg!("a log volume of {} is too small for the log files", format_mebibytes(**size)))
                .note("logs use up to half of the volume; the kubelet evicts the Pod if it exceeds the limit")
                .help(model.source.select_message(
                    msg!("set `{}` or more", Edit::set("logs.sizeLimit", "64Mi")),
                    "use at least 64Mi, and cap the log size in the logback configuration",
                )),
        );
    }
}
