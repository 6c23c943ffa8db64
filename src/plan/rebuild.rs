//! Assesses changes to `broker.rebuild`, which renders an init container.

use super::comparison::{ObjectPair, ObjectVersion};
use super::json::Lookup;
use super::verdict::{Verdict, unknown};
use super::{Effect, Severity};
use crate::cluster::naming::REBUILD_CONTAINER;
use crate::diagnostic::msg;

/// Returns `None` unless the change adds, removes or replaces a rebuild. `path` is relative to the Pod spec.
pub(super) fn assess_pod_field(pair: &ObjectPair<'_>, path: &[&str]) -> Option<Verdict> {
    let is_about_rebuild = matches!(
        path,
        ["initContainers", REBUILD_CONTAINER]
            | ["initContainers", REBUILD_CONTAINER, "env", "RMQ_REBUILD_FROM" | "RMQ_REBUILD_ID", "value"]
    );
    if !is_about_rebuild || !pair.is_rendered_by_rmq() {
        return None;
    }

    let Some(survivor) = survivor(&pair.new) else {
        let reason = msg!(
            "keep `broker.rebuild` until every old volume of this group is replaced, because only the replication \
             guard then keeps an old store from becoming a second master"
        );
        return survivor(&pair.old).map(|_| unknown(reason));
    };
    let message = msg!(
        "Once the controllers have forgotten this group, it is rebuilt from `{}`: messages that only its other \
         brokers have can no longer be consumed",
        survivor
    );
    let help = msg!("A rolling update cannot finish a rebuild: delete all Pods of the group at once");
    Some(Effect::new(Severity::Unreadable, message).help(help).with_guide("recover.md").into())
}

/// Returns `None` unless a new broker group has a rebuild.
pub(super) fn assess_added_group(workload: &ObjectVersion<'_>) -> Option<Verdict> {
    let survivor = survivor(workload)?;
    Some(unknown(msg!(
        "`broker.rebuild` holds this new group back unless the volume of `{}` has a restored store",
        survivor
    )))
}

fn survivor<'a>(workload: &'a ObjectVersion<'_>) -> Option<&'a str> {
    let containers = workload.value.pod_spec().items("initContainers");
    let container = containers.iter().find(|container| container.at("name") == REBUILD_CONTAINER)?;
    container.items("env").iter().find(|variable| variable.at("name") == "RMQ_REBUILD_FROM")?.text("value")
}
