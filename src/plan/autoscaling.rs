//! Assesses the `HorizontalPodAutoscaler` of proxies, and the removal of `replicas` that comes with it.

use super::comparison::ObjectVersion;
use super::diff::Change;
use super::json::{Lookup, to_u32};
use super::verdict::{Verdict, harmful};
use super::workload::Context;
use super::{Effect, Severity};
use crate::diagnostic::msg;

pub(super) fn is_proxy_autoscaler(object: &ObjectVersion<'_>) -> bool {
    object.kind() == "HorizontalPodAutoscaler"
        && object.component_label() == Some("proxy")
        && object.value.text("spec.scaleTargetRef.name") == Some(&object.object.identity.name)
}

pub(super) fn assess_added_or_changed() -> Verdict {
    harmful(Severity::Minor, msg!("The autoscaler adds or removes proxies; clients of a removed proxy reconnect"))
}

pub(super) fn assess_removed() -> Verdict {
    harmful(Severity::Orphaned, msg!("The autoscaler keeps changing the number of proxies until it is deleted"))
}

/// Assesses a `replicas` field that is handed over to an autoscaler. Returns `None` for any other change.
pub(super) fn assess_removed_replicas(context: &Context<'_>, change: &Change<'_>) -> Option<Verdict> {
    if !change.is_removal() || context.new.scaler.is_none() || to_u32(change.old)? < 2 {
        return None;
    }
    let message = msg!("Removing `replicas` scales these Pods down to one, until the autoscaler restores its minimum");
    let help = msg!("To keep the Pods, hand over the field first: see docs/platform.md");
    Some(Effect::new(Severity::Clients, message).help(help).into())
}
