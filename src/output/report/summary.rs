//! The summary line of `--harden`.

use std::collections::BTreeSet;

use crate::diagnostic::{Sentence, say};
use crate::k8s::documents::Identity;
use crate::output::one_line;
use crate::pipeline::PostRendered;
use crate::post_render;

/// Returns how many RocketMQ workloads the hardening passes changed and skipped. `report` is the report file, if any.
pub(crate) fn hardening(done: &PostRendered, report: Option<&str>) -> Sentence {
    let is_hardening = |name: &str| post_render::ALL.iter().any(|pass| pass.name == name && pass.extent.is_hardening());
    let recognised = done.found.workloads.iter().map(|workload| &workload.identity);
    let mut unchanged = BTreeSet::new();
    unchanged.extend(recognised.chain(done.found.unsure.iter().map(|unsure| &unsure.identity)).map(Identity::key));
    let (mut changed, mut partly) = (0_usize, 0_usize);
    for object in &done.objects {
        let mut passes = object.changes.iter().map(|one| one.pass).chain(object.added.iter().map(|one| one.pass));
        if passes.any(is_hardening) && unchanged.remove(&object.identity.key()) {
            changed += 1;
            partly += usize::from(object.left.iter().any(|left| is_hardening(left.pass)));
        }
    }
    let details =
        report.map_or_else(|| say!("add `--report -` for details"), |path| say!("details are in {}", one_line(path)));
    say!(
        "--harden: RocketMQ workloads changed: {} ({} with skipped passes), skipped: {}; {}",
        changed,
        partly,
        unchanged.len(),
        details
    )
}
