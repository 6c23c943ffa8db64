//! Detects updates that the API server rejects: immutable fields, schema violations and node port conflicts.

use std::collections::BTreeMap;

use super::comparison::{ObjectPair, ObjectVersion};
use super::diff::Change;
use super::json::{Lookup, to_u32};
use super::{Effect, Severity};
use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::k8s::documents::Identity;
use crate::k8s::pruning;

/// The mutable fields of a StatefulSet's spec.
const MUTABLE_STATEFULSET_FIELDS: [&str; 7] = [
    "minReadySeconds",
    "ordinals",
    "persistentVolumeClaimRetentionPolicy",
    "replicas",
    "revisionHistoryLimit",
    "template",
    "updateStrategy",
];

/// Returns true for a change of an immutable field.
pub(super) fn changes_immutable_field(pair: &ObjectPair<'_>, change: &Change<'_>) -> bool {
    let (old, new) = (&pair.old.value, &pair.new.value);
    match (pair.new.kind(), change.path().as_slice()) {
        ("StatefulSet", ["spec", field, ..]) => !MUTABLE_STATEFULSET_FIELDS.contains(field),
        ("PersistentVolumeClaim", ["spec", "resources", "requests", "storage"]) => !change.is_increased(),
        ("PersistentVolumeClaim", ["spec", field, ..]) => *field != "volumeAttributesClassName",
        ("PersistentVolume", ["spec", field, ..]) => !matches!(
            *field,
            "accessModes"
                | "capacity"
                | "claimRef"
                | "mountOptions"
                | "persistentVolumeReclaimPolicy"
                | "storageClassName"
                | "volumeAttributesClassName"
        ),
        ("ConfigMap" | "Secret", ["data" | "binaryData" | "stringData" | "immutable", ..]) => {
            old.at("immutable") == true
        }
        ("Service", ["spec", "clusterIP"]) => {
            let [old_type, new_type] = [old, new].map(|service| service.text("spec.type").unwrap_or("ClusterIP"));
            if old_type == "ExternalName" || new_type == "ExternalName" {
                return false;
            }
            // If the manifest omits `clusterIP`, the Service keeps its old value. An old value of `None` is valid only
            // for the Service type `ClusterIP`.
            if change.is_removal() { change.old == "None" && new_type != "ClusterIP" } else { true }
        }
        ("Service", ["spec", "loadBalancerClass"]) => {
            [old, new].iter().all(|service| service.at("spec.type") == "LoadBalancer")
        }
        // Helm deletes a hook before it creates the new one.
        ("Job", ["spec", "selector" | "template" | "completionMode" | "completions", ..]) => {
            new.annotation("helm.sh/hook").is_none()
        }
        (
            "Pod",
            ["spec", "containers" | "initContainers", _, "image"]
            | ["spec", "tolerations" | "activeDeadlineSeconds", ..],
        ) => false,
        // A live Pod has fields that the API server added, and omitting them is not a change.
        ("Pod", ["spec", ..]) => !(pair.comparison.old.is_live && change.is_removal()),
        ("DaemonSet" | "Deployment" | "ReplicaSet", ["spec", "selector", ..])
        | ("ClusterRoleBinding" | "RoleBinding", ["roleRef", ..])
        | ("PriorityClass", ["value" | "preemptionPolicy"])
        | ("Secret", ["type"])
        | ("StorageClass", ["parameters" | "provisioner" | "reclaimPolicy" | "volumeBindingMode", ..]) => true,
        _ => false,
    }
}

fn is_claim_protection(change: &Change<'_>) -> bool {
    let keys = [pruning::SYNC_OPTIONS, pruning::FLUX_KEEP.0];
    matches!(
        change.path().as_slice(),
        ["spec", "volumeClaimTemplates", _, "metadata", "annotations", key] if keys.contains(key)
    )
}

/// Returns the effect of changing immutable fields.
/// The help never suggests deleting the object, which can delete messages or orphan Pods.
pub(super) fn describe_rejection(pair: &ObjectPair<'_>, rejected: &[Change<'_>]) -> Effect {
    let rejection =
        |message| Effect::new(Severity::Rejected, message).with_changes(rejected.iter().map(Change::text).collect());
    let is_pvc_size = |change: &Change<'_>| change.path().ends_with(&["requests", "storage"]);
    let changes_spec_field = |field: &str| rejected.iter().any(|change| change.path().get(1) == Some(&field));
    match pair.new.kind() {
        "StatefulSet" | "PersistentVolumeClaim"
            if rejected.iter().all(|change| is_pvc_size(change) && !change.is_increased()) =>
        {
            rejection(msg!("Kubernetes will reject this: a PVC cannot shrink")).help(msg!("Keep the current size"))
        }

        "StatefulSet" | "Deployment" | "DaemonSet" if changes_spec_field("selector") => {
            rejection(msg!("Kubernetes will reject this: the selector of a workload is immutable")).help(msg!(
                "Keep the selector. A workload recreated after `--cascade=orphan` does not adopt Pods with the old \
                 labels, so it never updates or replaces them"
            ))
        }
        "StatefulSet" if rejected.iter().any(is_claim_protection) => {
            let was_protected = rejected.iter().any(|change| is_claim_protection(change) && change.is_removal());
            let help = if was_protected {
                msg!("Set `protectClaims: true` in your values: it cannot change in a running cluster")
            } else {
                msg!(
                    "Set `protectClaims: false` in your values: it cannot change in a running cluster. To protect the \
                     existing PVCs, annotate them"
                )
            };
            rejection(msg!("Kubernetes will reject this: the `volumeClaimTemplates` of a StatefulSet are immutable"))
                .help(help)
                .with_guide("argo-cd.md")
        }
        "StatefulSet"
            if changes_spec_field("volumeClaimTemplates")
                && runs_only_name_servers(&pair.old)
                && runs_only_name_servers(&pair.new) =>
        {
            rejection(msg!("Kubernetes will reject this: the `volumeClaimTemplates` of a StatefulSet are immutable"))
                .help(msg!(
                    "To change the name servers' storage, delete the StatefulSet with `--cascade=orphan`, apply, \
                     and then delete its Pods one at a time"
                ))
        }
        "StatefulSet" if changes_spec_field("volumeClaimTemplates") => {
            rejection(msg!("Kubernetes will reject this: the `volumeClaimTemplates` of a StatefulSet are immutable"))
                .help(msg!(
                    "Existing PVCs keep their storage, and messages are not migrated. To change the storage, \
                     migrate to a new cluster"
                ))
                .with_guide("move.md")
        }
        "PersistentVolumeClaim" => rejection(msg!("Kubernetes will reject this: the spec of a PVC is immutable"))
            .help(msg!("Keep the PVC: deleting it deletes its data")),
        "PersistentVolume" if changes_spec_field("nodeAffinity") && !changes_spec_field("local") => {
            rejection(msg!("Kubernetes will reject this: the node affinity of a PersistentVolume is immutable"))
                .help(msg!(
                    "Messages are not migrated to the new node. Replace one node at a time, and only while its \
                 broker groups have other in-sync replicas"
                ))
                .with_guide("replace-node.md")
        }
        "PersistentVolume" => {
            rejection(msg!("Kubernetes will reject this: the source of a PersistentVolume is immutable"))
                .help(msg!("Keep the current path: the data is stored there"))
        }
        _ => rejection(msg!("Kubernetes will reject this: these fields are immutable")),
    }
}

/// Returns a rejection effect if the new object violates the schema of its kind, and the violation is new.
pub(super) fn find_schema_violation(old: Option<&ObjectVersion<'_>>, new: &ObjectVersion<'_>) -> Option<Effect> {
    let error = new.object.schema_error.as_deref()?;
    let old_error = old.and_then(|old| old.object.schema_error.as_deref());
    if old_error == Some(error) {
        return None;
    }
    Some(Effect::new(Severity::Rejected, msg!("Kubernetes will reject this: {}", error)))
}

/// Tracks which Service owns each node port while the Services are applied in order. A removed Service keeps its node
/// ports until it is pruned.
pub(super) struct NodePorts(pub(super) BTreeMap<u32, Identity>);

impl NodePorts {
    /// Simulates applying a Service. Returns a rejection effect if another Service still holds one of its node ports.
    pub(super) fn apply(&mut self, old: Option<&ObjectVersion<'_>>, new: &ObjectVersion<'_>) -> Option<Effect> {
        let Self(owner_by_port) = self;
        let node_ports_of = |resource: &ObjectVersion<'_>| -> Vec<u32> {
            resource
                .value
                .items("spec.ports")
                .iter()
                .filter_map(|port| to_u32(port.at("nodePort")))
                .filter(|port| *port > 0)
                .collect()
        };
        let identity = old.map_or(&new.object.identity, |old| &old.object.identity);
        let requested = node_ports_of(new);
        for port in &requested {
            let Some(owner) = owner_by_port.get(port).filter(|owner| *owner != identity) else { continue };
            let effect = Effect::new(
                Severity::Rejected,
                msg!("Kubernetes will reject this: the node port is still allocated to another Service"),
            );
            return Some(effect.with_changes(vec![format!("nodePort {port}: Service {}", owner.name)]));
        }
        // If the manifest omits the node ports, a Service keeps its existing ones, unless its type has no node ports.
        let keeps_ports =
            requested.is_empty() && matches!(new.value.text("spec.type"), Some("NodePort" | "LoadBalancer"));
        if !keeps_ports && let Some(old) = old {
            for port in node_ports_of(old) {
                owner_by_port.remove(&port);
            }
        }
        owner_by_port.extend(requested.into_iter().map(|port| (port, identity.clone())));
        None
    }
}
fn runs_only_name_servers(workload: &ObjectVersion<'_>) -> bool {
    // The volume of an embedded controller holds its metadata.
    let inventory = &workload.side.inventory;
    let embeds_controller = workload.components().any(|component| {
        let mut files = component.config_files_or_templates().iter();
        files.any(|file| inventory.setting(*file, "enableControllerInNamesrv").as_deref() == Some("true"))
    });
    !embeds_controller && workload.components().map(|component| component.role).eq([Role::NameServer])
}
