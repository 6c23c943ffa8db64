//! Maps Kubernetes kinds to API paths.

use anyhow::{Context, Result};
use serde_json::Value;

/// Each supported Kubernetes kind, with its plural resource name and whether it is namespaced.
const KINDS: [(&str, &str, bool); 34] = [
    ("Certificate", "certificates", true),
    ("ConfigMap", "configmaps", true),
    ("Deployment", "deployments", true),
    ("EndpointSlice", "endpointslices", true),
    ("Event", "events", true),
    ("GRPCRoute", "grpcroutes", true),
    ("Gateway", "gateways", true),
    ("GatewayClass", "gatewayclasses", false),
    ("HTTPRoute", "httproutes", true),
    ("HorizontalPodAutoscaler", "horizontalpodautoscalers", true),
    ("Ingress", "ingresses", true),
    ("Job", "jobs", true),
    ("Lease", "leases", true),
    ("LimitRange", "limitranges", true),
    ("Namespace", "namespaces", false),
    ("NetworkPolicy", "networkpolicies", true),
    ("Node", "nodes", false),
    ("PersistentVolume", "persistentvolumes", false),
    ("PersistentVolumeClaim", "persistentvolumeclaims", true),
    ("Pod", "pods", true),
    ("PodDisruptionBudget", "poddisruptionbudgets", true),
    ("PodMonitor", "podmonitors", true),
    ("PrometheusRule", "prometheusrules", true),
    ("ReplicaSet", "replicasets", true),
    ("ResourceQuota", "resourcequotas", true),
    ("Role", "roles", true),
    ("RoleBinding", "rolebindings", true),
    ("Secret", "secrets", true),
    ("Service", "services", true),
    ("ServiceAccount", "serviceaccounts", true),
    ("StatefulSet", "statefulsets", true),
    ("StorageClass", "storageclasses", false),
    ("VolumeSnapshot", "volumesnapshots", true),
    ("VolumeSnapshotContent", "volumesnapshotcontents", false),
];

/// Returns the collection path of a kind, such as `/apis/apps/v1/namespaces/mq/statefulsets`.
///
/// Without a namespace, the path covers all namespaces.
pub fn collection_path(api_version: &str, kind: &str, namespace: Option<&str>) -> Result<String> {
    let entry = KINDS.iter().find(|(known_kind, _, _)| *known_kind == kind);
    let (_, plural, namespaced) =
        entry.with_context(|| format!("e2e does not know the kind {kind}: add it to KINDS"))?;
    let has_api_group = api_version.contains('/');
    let root = if has_api_group { "/apis" } else { "/api" };
    Ok(match namespace {
        Some(namespace) if *namespaced => format!("{root}/{api_version}/namespaces/{namespace}/{plural}"),
        _ => format!("{root}/{api_version}/{plural}"),
    })
}

/// Returns the API path of an object from its `apiVersion`, `kind` and `metadata`.
pub fn object_path(object: &Value) -> Result<String> {
    let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str);
    let api_version = text("/apiVersion").context("an object without apiVersion")?;
    let kind = text("/kind").context("an object without kind")?;
    let name = text("/metadata/name").context("an object without a name")?;
    Ok(format!("{}/{name}", collection_path(api_version, kind, text("/metadata/namespace"))?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn object_path_includes_api_group_and_namespace() {
        let path = |api_version: &str, kind: &str| {
            let metadata = serde_json::json!({"name": "a", "namespace": "mq"});
            object_path(&serde_json::json!({"apiVersion": api_version, "kind": kind, "metadata": metadata}))
        };
        assert_eq!(path("v1", "Service").unwrap(), "/api/v1/namespaces/mq/services/a");
        assert_eq!(path("apps/v1", "StatefulSet").unwrap(), "/apis/apps/v1/namespaces/mq/statefulsets/a");
        assert_eq!(path("v1", "PersistentVolume").unwrap(), "/api/v1/persistentvolumes/a");
        assert!(path("v1", "Pods").is_err());
    }
}
