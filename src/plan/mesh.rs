//! Assesses the labels and annotations that keep servers out of a service mesh.

use super::comparison::ObjectPair;
use super::json::Lookup;
use super::side::label;
use super::verdict::Verdict;
use super::{Effect, Severity};
use crate::diagnostic::msg;
use crate::k8s::mesh::OPT_OUTS;

/// Returns `None` unless `rmq`'s opt-out is added or removed. `field` is `labels` or `annotations`.
pub(super) fn assess_opt_out(pair: &ObjectPair<'_>, field: &str, key: &str) -> Option<Verdict> {
    let opt_out = OPT_OUTS.iter().find(|it| (it.field, it.key) == (field, key) && pair.is_rendered_by_rmq())?;
    let [old, new] = [&pair.old, &pair.new].map(|it| it.value.at("spec.template.metadata").field(field).field(key));
    if *old == opt_out.value && new.is_null() {
        return Some(Verdict::Harmless("these Pods no longer check the addresses that a mesh would hide"));
    }
    (*new == opt_out.value).then_some(())?;

    let identity = &pair.old.object.identity;
    let running =
        pair.old.side.status.running_pods.get(&(identity.namespace.clone(), label(&identity.kind, &identity.name)));
    let help =
        msg!("Exempt these Pods from strict mutual TLS, and use `tls.enabled` for encryption: see docs/platform.md");
    let effect = match running.map(|pods| pods.is_in_mesh) {
        Some(false) => return Some(Verdict::Harmless("the running Pods are in no service mesh")),
        Some(true) => {
            Effect::new(Severity::Outage, msg!("These Pods leave the service mesh, which ends its mutual TLS"))
        }
        None => Effect::new(
            Severity::Orphaned,
            msg!(
                "If these Pods are in a service mesh, they leave it, which ends its mutual TLS; `plan --live` checks that"
            ),
        ),
    };
    Some(effect.help(help).named("mesh/leave").into())
}
