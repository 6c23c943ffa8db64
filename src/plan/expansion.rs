//! A larger `volumeClaimTemplates` size, which Kubernetes accepts only after two commands.

use super::comparison::ObjectPair;
use super::diff::Change;
use super::json::Lookup;
use super::{Effect, Severity, accept, retention};
use crate::diagnostic::msg;
use crate::diagnostic::shell::shell_quote;

/// Returns the effect with its commands, if the only rejected changes of a StatefulSet are larger PVCs.
pub(super) fn assess(pair: &ObjectPair<'_>, rejected: &[Change<'_>]) -> Option<Effect> {
    let workload = pair.old.workload().filter(|_| pair.new.kind() == "StatefulSet" && !rejected.is_empty())?;
    let identity = &pair.new.object.identity;
    let namespace = identity.namespace.as_ref().map_or_default(|name| format!(" -n {}", shell_quote(name)));

    let mut commands = Vec::new();
    for change in rejected {
        let path = change.path();
        let ["spec", "volumeClaimTemplates", key, "spec", "resources", "requests", "storage"] = path[..] else {
            return None;
        };
        change.is_increased().then_some(())?;
        let templates = pair.new.value.items("spec.volumeClaimTemplates");
        let template =
            key.parse::<usize>().ok().and_then(|index| templates.get(index)?.text("metadata.name")).unwrap_or(key);
        let claims =
            (0..workload.pods()).map(|ordinal| shell_quote(&format!("{template}-{}", workload.pod_name(ordinal))));
        let patch = serde_json::json!({"spec": {"resources": {"requests": {"storage": change.new}}}}).to_string();
        let claims = claims.collect::<Vec<_>>().join(" ");
        commands.push(format!("kubectl{namespace} patch pvc {claims} -p {}", shell_quote(&patch)));
    }
    commands.push(format!("kubectl{namespace} delete statefulset {} --cascade=orphan", shell_quote(&identity.name)));

    let message = msg!("Kubernetes will reject this: a StatefulSet does not resize its PVCs");
    let mut effect = Effect::new(Severity::Rejected, message)
        .with_changes(rejected.iter().map(Change::text).collect())
        .with_guide("grow-volume.md")
        .help(msg!("If the StorageClass allows expansion, run these commands, and then apply the change"));
    effect.help.extend(commands.into_iter().map(Into::into));
    effect.help.extend(retention::unexpanded_volume_warning(pair));
    Some(effect.named(&format!("expand/{}", accept::part(&identity.name))))
}
