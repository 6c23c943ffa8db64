//! The default values that the API server sets for omitted fields of built-in kinds.
//!
//! List only fields that the API server actually fills in. For example, it leaves `enableServiceLinks` unset in a Pod
//! template, so setting that field to its default value still restarts the Pods.

use serde_json::Value;

use super::json::{Lookup, scalar_to_string};

/// Returns true for an entry of a free-form map, such as a label. Such an entry has no default, and an empty value
/// differs from an absent one.
pub(super) fn is_free_form(path: &[&str]) -> bool {
    matches!(
        path,
        ["data" | "binaryData" | "stringData" | "parameters", _]
            | [.., "metadata", "labels" | "annotations", _]
            | [.., "spec", "nodeSelector" | "selector", _]
            | [.., "matchLabels", _]
    )
}

/// Returns the default of the field at `path`. `parent` is the mapping that lacks the field.
pub(super) fn field_default(kind: &str, path: &[&str], parent: &Value) -> Option<String> {
    if is_free_form(path) {
        return None;
    }
    match path {
        [.., "ports", _, "targetPort"] => scalar_to_string(parent.at("port")),
        [.., "spec", "serviceAccount"] => scalar_to_string(parent.at("serviceAccountName")),
        [.., "spec", "serviceAccountName"] => scalar_to_string(parent.at("serviceAccount")),
        [.., "imagePullPolicy"] => Some(default_pull_policy(parent.text("image")?).to_owned()),
        _ => object_default(kind, path).or_else(|| pod_default(path)).map(str::to_owned),
    }
}

fn default_pull_policy(image: &str) -> &'static str {
    let name = image.rsplit('/').next().unwrap_or(image);
    if name.ends_with(":latest") || !name.contains([':', '@']) { "Always" } else { "IfNotPresent" }
}

/// Returns the default of a field that is not part of a Pod spec, such as `replicas`.
fn object_default(kind: &str, path: &[&str]) -> Option<&'static str> {
    let path = path.strip_prefix(&["spec"]).unwrap_or(path);
    Some(match (kind, path) {
        ("StatefulSet" | "Deployment", ["replicas"])
        | ("StatefulSet" | "DaemonSet", ["updateStrategy", "rollingUpdate", "maxUnavailable"])
        | ("HorizontalPodAutoscaler", ["minReplicas"])
        | ("Job", ["completions" | "parallelism"]) => "1",
        (_, ["revisionHistoryLimit"]) => "10",
        (
            _,
            ["minReadySeconds"] | ["ordinals", "start"] | ["updateStrategy", "rollingUpdate", "partition" | "maxSurge"],
        ) => "0",
        (_, ["updateStrategy" | "strategy", "type"]) => "RollingUpdate",
        (_, ["strategy", "rollingUpdate", "maxSurge" | "maxUnavailable"]) => "25%",
        (_, ["progressDeadlineSeconds"]) => "600",
        (_, ["podManagementPolicy"]) => "OrderedReady",
        (_, ["persistentVolumeClaimRetentionPolicy", _] | ["persistentVolumeReclaimPolicy"]) => "Retain",
        (_, [.., "volumeMode"]) => "Filesystem",
        (_, ["volumeClaimTemplates", _, "apiVersion"]) => "v1",
        (_, ["volumeClaimTemplates", _, "kind"]) => "PersistentVolumeClaim",
        (_, ["paused" | "suspend" | "manualSelector" | "publishNotReadyAddresses" | "immutable"]) => "false",
        (_, [.., "backoffLimit"]) => "6",
        (_, ["completionMode"]) => "NonIndexed",
        (_, ["podReplacementPolicy"]) => "TerminatingOrFailed",
        ("Secret", ["type"]) => "Opaque",
        ("Service", ["type"]) => "ClusterIP",
        ("Service", ["sessionAffinity"]) => "None",
        ("Service", ["sessionAffinityConfig", "clientIP", "timeoutSeconds"]) => "10800",
        ("Service", ["externalTrafficPolicy" | "internalTrafficPolicy"]) => "Cluster",
        ("Service", ["ipFamilyPolicy"]) => "SingleStack",
        ("Service", ["allocateLoadBalancerNodePorts"]) => "true",
        ("StorageClass", ["reclaimPolicy"]) => "Delete",
        ("StorageClass", ["volumeBindingMode"]) => "Immediate",
        _ => return None,
    })
}

/// Returns the default of a field in a Pod spec, such as `dnsPolicy`.
fn pod_default(path: &[&str]) -> Option<&'static str> {
    Some(match path {
        [.., "ports", _, "protocol"] => "TCP",
        [.., "spec", "dnsPolicy"] => "ClusterFirst",
        [.., "spec", "restartPolicy"] => "Always",
        [.., "spec", "schedulerName"] => "default-scheduler",
        [.., "spec", "terminationGracePeriodSeconds"] => "30",
        [.., "terminationMessagePath"] => "/dev/termination-log",
        [.., "terminationMessagePolicy"] => "File",
        [.., "hostNetwork" | "hostPID" | "hostIPC" | "stdin" | "tty" | "readOnly"] => "false",
        // The file mode 0644, in decimal.
        [.., "defaultMode"] => "420",
        [.., "fieldRef", "apiVersion"] => "v1",
        [.., "divisor" | "initialDelaySeconds" | "hostPort" | "nodePort"] => "0",
        [.., "httpGet", "scheme"] => "HTTP",
        [.., "httpGet", "path"] => "/",
        [.., "timeoutSeconds" | "successThreshold"] => "1",
        [.., "periodSeconds"] => "10",
        [.., "failureThreshold"] => "3",
        [.., "serviceAccountToken", "expirationSeconds"] => "3600",
        _ => return None,
    })
}
