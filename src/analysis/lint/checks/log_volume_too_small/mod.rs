//! A log volume without room for the files that are kept.
//!
//! Sources:
//! - Kubernetes documentation, "Volumes" (`emptyDir`, `sizeLimit`).

use super::Check;
use super::memory::mebibytes;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check = Check::of_model(603, "log-volume-too-small", run);

const SMALLEST: u64 = 64 << 20;

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for size in model.log_volumes.iter().filter(|size| ***size < SMALLEST) {
        diagnostics.push(
            size.error(CHECK.code, say!("a log volume of {} has no room for its log files", mebibytes(**size)))
                .note("log files are kept up to half of it, and above it the kubelet evicts the Pod")
                .help(model.road.sentence(
                    "set `logs.sizeLimit: 64Mi` or more",
                    "give it 64Mi or more, and bound the files in the logback configuration",
                )),
        );
    }
}
