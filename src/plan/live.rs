//! Handles live objects (`kubectl get` output): ignores fields that an apply does not change.

use serde_json::Value;

use super::diff::{Change, PathSegment};
use super::json::Lookup;

const LAST_APPLIED_ANNOTATION: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Prefixes of labels and annotations that controllers and tools add to live objects.
const TOOL_KEY_PREFIXES: [&str; 18] = [
    "argocd.argoproj.io/tracking-id",
    "batch.kubernetes.io/",
    "cattle.io/",
    "cloud.google.com/neg",
    "controller-uid",
    "field.cattle.io/",
    "helm.toolkit.fluxcd.io/",
    "job-name",
    "kubectl.kubernetes.io/last-applied-configuration",
    "kubectl.kubernetes.io/restartedAt",
    "kubesphere.io/restartedAt",
    "kustomize.toolkit.fluxcd.io/name",
    "meta.helm.sh/",
    "metallb.io/ip-allocated-from-pool",
    "metallb.universe.tf/ip-allocated-from-pool",
    "networking.gke.io/backend-service",
    "reloader.stakater.com/last-reloaded-from",
    "service.kubernetes.io/",
];

/// Returns true for an object that Kubernetes or a controller creates, and that applying manifests does not change.
pub(super) fn is_generated(kind: &str, object: &Value, is_live: bool) -> bool {
    match kind {
        "Pod" | "ReplicaSet" | "Job" | "Secret" => !object.items("metadata.ownerReferences").is_empty(),
        "ControllerRevision" | "Endpoints" | "EndpointSlice" | "Event" | "Node" => is_live,
        "PersistentVolume" => object.annotation("pv.kubernetes.io/provisioned-by").is_some(),
        _ => false,
    }
}

/// Returns true if the metadata of a live object shows that kubectl, Helm, Argo CD or Flux applied it.
pub(super) fn was_applied(object: &Value) -> bool {
    let apply_annotations = [LAST_APPLIED_ANNOTATION, "meta.helm.sh/release-name", "argocd.argoproj.io/tracking-id"];
    let is_apply = |entry: &Value| entry.text("operation") == Some("Apply");
    apply_annotations.iter().any(|key| object.annotation(key).is_some())
        || object.items("metadata.managedFields").iter().any(is_apply)
        || !object.at("metadata.labels").field("kustomize.toolkit.fluxcd.io/name").is_null()
}

/// Drops the changes that an apply would not make, because the API server or another field manager set the field.
/// `old` is the old object. The two flags say whether the old and the new manifests are `kubectl get` output.
pub(super) fn retain_effective_changes(
    changes: &mut Vec<Change<'_>>,
    old: &Value,
    [is_old_live, is_new_live]: [bool; 2],
) {
    let kind = old.text("kind").unwrap_or("");
    let ownership = FieldOwnership::new(old);
    changes.retain(|change| {
        let path = change.path();
        let is_only_in_live = if change.is_removal() { is_old_live } else { change.is_addition() && is_new_live };
        let is_helm_label = matches!(path.as_slice(), ["metadata", "labels", "app.kubernetes.io/managed-by"])
            && [change.old, change.new].iter().any(|value| *value == "Helm")
            && (is_old_live || is_new_live);
        // The API server returns its preferred version, whichever one was applied.
        let is_converted = path == ["apiVersion"] && (is_old_live || is_new_live);
        let is_ignored = is_server_field(&path)
            || is_helm_label
            || is_converted
            || (is_only_in_live && is_server_assigned(kind, &path, change));
        if is_ignored {
            return false;
        }
        if !is_only_in_live {
            return true;
        }
        // A field that only the live object has counts as a change unless another field manager set it.
        (change.is_removal() && ownership.owns(old, change))
            || (change.is_addition() && !is_managed_by_others(old, &path))
    });
}

/// Returns true for bookkeeping fields that are never compared, such as `metadata.uid` and `resourceVersion`.
fn is_server_field(path: &[&str]) -> bool {
    matches!(
        path,
        ["metadata", "uid" | "resourceVersion" | "generation" | "selfLink" | "namespace" | "managedFields", ..]
            | [
                "metadata",
                "annotations",
                LAST_APPLIED_ANNOTATION
                    | "deployment.kubernetes.io/revision"
                    | "deprecated.daemonset.template.generation"
            ]
            | [.., "metadata", "creationTimestamp"]
            | ["spec", "volumeClaimTemplates", _, "status", ..]
            | ["spec", "claimRef", "uid" | "resourceVersion"]
    )
}

/// Returns true for a field that the API server or a controller assigns if the manifest omits it.
fn is_server_assigned(kind: &str, path: &[&str], change: &Change<'_>) -> bool {
    match (kind, path) {
        ("Service", ["spec", "clusterIP"]) => change.old != "None" && change.new != "None",
        (_, ["metadata", "finalizers" | "ownerReferences", ..])
        | (
            "Service",
            ["spec", "clusterIPs" | "ipFamilies" | "ipFamilyPolicy" | "healthCheckNodePort" | "loadBalancerClass"]
            | ["spec", "ports", _, "nodePort"],
        )
        | ("PersistentVolumeClaim", ["spec", "volumeName" | "storageClassName"])
        | ("PersistentVolume", ["spec", "claimRef", ..])
        | ("ServiceAccount", ["secrets" | "imagePullSecrets", ..])
        | ("NetworkPolicy", ["spec", "policyTypes"])
        | ("Ingress", ["spec", "ingressClassName"])
        | ("Namespace", ["spec", "finalizers"])
        | ("Job", ["spec", "selector", ..]) => true,
        // `replace` is the default action of a relabelling rule.
        ("PodMonitor" | "ServiceMonitor", [.., "action"]) => change.old == "replace" || change.new == "replace",
        ("Job", ["spec", "template", "metadata", "labels", key]) => is_tool_key(key),
        _ => false,
    }
}

/// Returns true for a label or annotation key that a controller or deployment tool adds to live objects.
fn is_tool_key(key: &str) -> bool {
    TOOL_KEY_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
}

/// Guesses whether another field manager set a field that exists only in the live object.
/// The guess is needed if the object has no record of the last apply.
fn is_managed_by_others(object: &Value, path: &[&str]) -> bool {
    // Annotations configure load balancers and ingress controllers, so their removal must be reported.
    let is_configured_by_annotations =
        object.text("spec.type") == Some("LoadBalancer") || object.text("kind") == Some("Ingress");
    match path {
        ["metadata", "annotations", key] if is_configured_by_annotations => is_tool_key(key),
        ["metadata", ..] | ["spec", "replicas"] => true,
        [.., "metadata", "labels" | "annotations", key] => is_tool_key(key),
        _ => false,
    }
}

/// Records which fields the last apply set. The next apply removes an omitted field only if it is one of these.
enum FieldOwnership<'a> {
    /// The `fieldsV1` of the applying manager.
    ManagedFields(&'a Value),
    /// The parsed `last-applied-configuration` annotation.
    LastApplied(Value),
    /// No record is available: `kubectl get` omits `managedFields` unless it is given `--show-managed-fields`.
    Unrecorded,
}

impl<'a> FieldOwnership<'a> {
    fn new(object: &'a Value) -> Self {
        if let Some(applied) =
            object.annotation(LAST_APPLIED_ANNOTATION).and_then(|text| serde_json::from_str(text).ok())
        {
            return Self::LastApplied(applied);
        }
        // The applying manager is the one that owns the most fields.
        let managers = object.items("metadata.managedFields").iter().filter(|entry| entry.at("subresource").is_null());
        let largest = managers.map(|entry| entry.at("fieldsV1")).max_by_key(|fields| fields.to_string().len());
        largest.filter(|fields| fields.is_object()).map_or(Self::Unrecorded, Self::ManagedFields)
    }

    /// Returns true if the last apply set the changed field, so an apply that omits the field removes it.
    /// If the last apply is not recorded, the result is a guess.
    fn owns(&self, object: &Value, change: &Change<'_>) -> bool {
        let path = change.path();
        let is_helm_key =
            matches!(path.as_slice(), [.., "labels" | "annotations", key] if key.starts_with("meta.helm.sh/"));
        match self {
            Self::Unrecorded => !is_managed_by_others(object, &path),
            // Helm adds these keys itself, so omitting them from a manifest does not remove them.
            _ if is_helm_key => false,
            Self::ManagedFields(fields) => change.segments.iter().try_fold(*fields, managed_field).is_some(),
            Self::LastApplied(applied) => change.segments.iter().try_fold(applied, applied_field).is_some(),
        }
    }
}

/// Returns the part of a `fieldsV1` tree for one path segment; `None` if the manager does not own that field.
fn managed_field<'a>(fields: &'a Value, segment: &PathSegment<'_>) -> Option<&'a Value> {
    let entries = fields.as_object()?;
    // In `fieldsV1`, an empty entry means that the manager owns the whole atomic list or map.
    if entries.is_empty() {
        return Some(fields);
    }
    // `fieldsV1` names a field `f:NAME`, and a list item `k:` followed by its key fields as JSON.
    let Some(item) = segment.item else { return entries.get(&format!("f:{}", segment.key)) };
    let is_item = |entry_name: &str| {
        let Some(json) = entry_name.strip_prefix("k:") else { return false };
        let Ok(Value::Object(key_fields)) = serde_json::from_str::<Value>(json) else { return false };
        key_fields.iter().all(|(name, value)| item.field(name) == value)
    };
    entries.iter().find(|(key, _)| is_item(key)).map(|(_, fields)| fields)
}

/// Returns the part of the last applied configuration for one path segment; `None` if it lacks that field.
fn applied_field<'a>(applied: &'a Value, segment: &PathSegment<'_>) -> Option<&'a Value> {
    let Some(list_item) = segment.item else {
        return if applied.is_array() { Some(applied) } else { applied.get(&segment.key) };
    };
    match list_item_name(list_item) {
        Some(name) if !applied.is_null() => applied.as_array()?.iter().find(|item| list_item_name(item) == Some(name)),
        // A list without keys is replaced as a whole.
        _ => Some(applied),
    }
}

fn list_item_name(item: &Value) -> Option<&str> {
    item.text("name").or_else(|| item.text("metadata.name"))
}
