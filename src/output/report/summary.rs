//! The summary line of `--harden`.

use std::collections::BTreeSet;

use crate::diagnostic::{Message, msg};
use crate::k8s::documents::Identity;
use crate::output::one_line;
use crate::pipeline::PostRendered;
use crate::post_render;

/// Returns a message that counts the RocketMQ workloads that the hardening passes changed and skipped.
/// `report` is the path of the report file, if there is one.
pub(crate) fn hardening_summary(output: &PostRendered, report: Option<&str>) -> Message {
    let is_hardening =
        |name: &str| post_render::ALL.iter().any(|pass| pass.name == name && pass.trigger.is_hardening());
    let recognised = output.inventory.workloads.iter().map(|workload| &workload.identity);
    let unclassified = output.inventory.unsure.iter().map(|container| &container.identity);
    // Starts with all RocketMQ workloads. The loop removes those that a hardening pass changed.
    let mut unchanged: BTreeSet<&Identity> = recognised.chain(unclassified).collect();
    let (mut changed, mut partly_changed) = (0_usize, 0_usize);
    for object in &output.objects {
        let mut passes =
            object.changes.iter().map(|change| change.pass).chain(object.added.iter().map(|added| added.pass));
        if !passes.any(is_hardening) {
            continue;
        }
        let is_rocketmq_workload = unchanged.remove(&object.identity);
        if is_rocketmq_workload {
            changed += 1;
            let has_skipped_pass = object.left.iter().any(|skipped| is_hardening(skipped.pass));
            partly_changed += usize::from(has_skipped_pass);
        }
    }
    let details =
        report.map_or_else(|| msg!("add `--report -` for details"), |path| msg!("details are in {}", one_line(path)));
    msg!(
        "--harden: RocketMQ workloads changed: {} ({} with skipped passes), skipped: {}; {}",
        changed,
        partly_changed,
        unchanged.len(),
        details
    )
}
