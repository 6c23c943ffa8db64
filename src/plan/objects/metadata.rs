//! Assesses changes to `apiVersion`, labels and annotations.

use crate::cluster::access_control::ENFORCING_LABEL;
use crate::diagnostic::msg;
use crate::k8s::{pruning, schema};
use crate::plan::comparison::ObjectPair;
use crate::plan::json::Lookup;
use crate::plan::related::required_objects;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if, unknown};
use crate::plan::{Severity, mesh};

/// Prefixes of keys that only describe an object, or that only monitoring and deployment tools read.
const DESCRIPTIVE_KEY_PREFIXES: [&str; 25] = [
    "a8r.io/",
    "ad.datadoghq.com/",
    "app.kubernetes.io/",
    "app.openshift.io/",
    "argocd.argoproj.io/compare-options",
    "argocd.argoproj.io/sync-wave",
    "argocd.argoproj.io/tracking-id",
    "backstage.io/",
    "cattle.io/timestamp",
    "co.elastic.logs/",
    "fluentbit.io/",
    "helm.sh/chart",
    "k8s.grafana.com/",
    "kubectl.kubernetes.io/",
    "kubernetes.io/change-cause",
    "kubernetes.io/description",
    "kubesphere.io/restartedAt",
    "meta.helm.sh/",
    "prometheus.io/",
    "resource.opentelemetry.io/",
    "reloader.stakater.com/last-reloaded-from",
    "rmq.dev/ignore",
    "tags.datadoghq.com/",
    "splunk.com/",
    "vector.dev/",
];

/// Prefixes of annotations that decide whether an object is applied, pruned or restarted.
const DEPLOY_TOOL_PREFIXES: [&str; 6] = [
    "argocd.argoproj.io/",
    "config.kubernetes.io/",
    "helm.sh/",
    "kapp.k14s.io/",
    "kustomize.toolkit.fluxcd.io/",
    "reloader.stakater.com/",
];

/// Kinds whose labels and annotations Kubernetes does not act on.
const INERT_METADATA_KINDS: [&str; 11] = [
    "ConfigMap",
    "DaemonSet",
    "Deployment",
    "HorizontalPodAutoscaler",
    "Job",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "PodMonitor",
    "PrometheusRule",
    "ServiceMonitor",
    "StatefulSet",
];

/// Pod annotations that only keep autoscalers from evicting the Pod.
const EVICTION_GUARDS: [(&str, &str); 3] = [
    ("cluster-autoscaler.kubernetes.io/safe-to-evict", "false"),
    ("karpenter.sh/do-not-disrupt", "true"),
    ("karpenter.sh/do-not-evict", "true"),
];

/// Returns true for the names under which organizations record who owns a workload.
pub(in crate::plan) fn is_descriptive_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase().replace(['-', '_'], "");
    ["businessunit", "contact", "costcenter", "department", "description", "env", "environment", "owner", "team"]
        .contains(&name.as_str())
}

/// Returns true for a key under an organization's own domain. Tools use a vendor's domain, or one such as `.io`.
fn is_organization_key(key: &str) -> bool {
    const TOP_LEVEL_DOMAINS: [&str; 11] =
        ["cn", "com", "corp", "de", "eu", "example", "fr", "internal", "jp", "net", "uk"];
    const TOOL_WORDS: &str = "alibaba aliyun amazon azure baidu cisco citrix cloud cyberark dynatrace enable f5 google \
        hashicorp huawei ibm inject kubernetes mesh microsoft newrelic nginx nvidia oracle proxy redhat sidecar stakater \
        tencent vmware volc";
    let Some((domain, _)) = key.split_once('/') else { return false };
    let key = key.to_ascii_lowercase();
    domain.rsplit_once('.').is_some_and(|(_, top_level)| TOP_LEVEL_DOMAINS.contains(&top_level))
        && !TOOL_WORDS.split(' ').any(|word| key.contains(word))
}

/// Returns true for a label or annotation key that does not affect behaviour.
/// That includes every key without a prefix, because Kubernetes components always use a prefix.
fn is_descriptive(key: &str) -> bool {
    key.rsplit_once('/').is_none_or(|(_, name)| is_descriptive_name(name))
        || DESCRIPTIVE_KEY_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
}

/// Assesses a changed field in the `metadata` of an object. `path` is relative to `metadata`.
pub(in crate::plan) fn object_verdict(pair: &ObjectPair<'_>, path: &[&str]) -> Verdict {
    let kind = pair.new.kind();
    let is_inert = INERT_METADATA_KINDS.contains(&kind);
    let is_new_load_balancer =
        [&pair.old, &pair.new].map(|it| it.value.at("spec.type") == "LoadBalancer") == [false, true];
    match path {
        // Admission webhooks, policies and sidecar injection select Namespaces and Nodes by label.
        ["labels", key] if matches!(kind, "Namespace" | "Node") => {
            harmless_if(key.starts_with("app.kubernetes.io/"), "it is only descriptive metadata")
        }
        ["labels", key] if kind == "Pod" => pod_verdict(pair, &["labels", key]),
        ["labels", key] => harmless_if(
            is_inert || !key.contains("kubernetes.io/") || is_descriptive(key),
            "it is only descriptive metadata",
        ),
        ["annotations", key] if is_descriptive(key) => Verdict::Harmless("it is only descriptive metadata"),
        ["annotations", key]
            if pruning::only_adds_protection(key, pair.old.value.annotation(key), pair.new.value.annotation(key)) =>
        {
            Verdict::Harmless("it only prevents or delays pruning")
        }
        ["annotations", key] if is_inert && !DEPLOY_TOOL_PREFIXES.iter().any(|prefix| key.contains(prefix)) => {
            Verdict::Harmless("Kubernetes ignores annotations on this kind of object")
        }
        ["annotations", key] if is_new_load_balancer && !DEPLOY_TOOL_PREFIXES.iter().any(|it| key.contains(it)) => {
            Verdict::Harmless("it configures a new load balancer")
        }
        ["annotations", _] if kind == "Ingress" || pair.new.value.at("spec.type") == "LoadBalancer" => {
            unknown(msg!("annotations configure the load balancer, and some recreate it or change its address"))
        }
        ["annotations", key] if is_organization_key(key) => Verdict::Harmless("it is only descriptive metadata"),
        _ => NOT_ASSESSED,
    }
}

/// Assesses a changed field in the `metadata` of a Pod template. `path` is relative to `metadata`.
pub(in crate::plan) fn pod_verdict(pair: &ObjectPair<'_>, path: &[&str]) -> Verdict {
    let is_selected =
        |key: &str| [pair.old.side, pair.new.side].iter().any(|side| side.references().selector_keys.contains(key));
    if let [field, key] = path
        && !is_selected(key)
        && let Some(verdict) = mesh::assess_opt_out(pair, field, key)
    {
        return verdict;
    }
    match path {
        // The `exposure` module compares what the policies admit to the old and to the new Pods.
        ["labels", key] if *key == ENFORCING_LABEL.0 && pair.is_rendered_by_rmq() => Verdict::Covered,
        ["labels", key] if is_selected(key) => unknown(msg!("a selector uses this label")),
        ["labels", key] if is_selected_by_other_object(pair, key) => unknown(msg!(
            "a Service, NetworkPolicy or PodDisruptionBudget of another application selects by this label"
        )),
        ["annotations", key] if is_checksum(key) => assess_checksum(pair, key),
        ["annotations", key] if EVICTION_GUARDS.iter().any(|(guard, _)| guard == key) => {
            let value = pair.new.value.at("spec.template").annotation(key).unwrap_or_default();
            if EVICTION_GUARDS.contains(&(key, value)) {
                return Verdict::Harmless("autoscalers no longer evict these Pods");
            }
            harmful(Severity::Orphaned, msg!("From now on, an autoscaler may evict these Pods"))
        }
        ["labels" | "annotations", key] if is_descriptive(key) || is_organization_key(key) => {
            Verdict::Harmless("it is only descriptive Pod metadata")
        }
        ["labels" | "annotations", _] => unknown(msg!("a webhook or a controller may act on a key with this prefix")),
        _ => NOT_ASSESSED,
    }
}

fn is_selected_by_other_object(pair: &ObjectPair<'_>, key: &str) -> bool {
    let values = [&pair.old, &pair.new].map(|side| side.value.at("spec.template.metadata.labels").field(key).as_str());
    let selectors = &pair.old.side.status.other_selectors;
    values.into_iter().chain([None]).any(|value| selectors.contains(&(key.to_owned(), value.map(str::to_owned))))
}

/// Returns true if an annotation key looks like a checksum that restarts the Pods when their config changes.
pub(in crate::plan) fn is_checksum(key: &str) -> bool {
    key.contains("checksum") || key.ends_with("-hash")
}

/// Assesses a changed checksum annotation. The change is harmless only if the input contains the ConfigMaps or Secrets
/// that the checksum may cover.
fn assess_checksum(pair: &ObjectPair<'_>, key: &str) -> Verdict {
    let is_missing = |(kind, name): &(&str, &str)| {
        let may_be_covered = *kind == "ConfigMap" || (*kind == "Secret" && key.contains("secret"));
        may_be_covered && !pair.new.side.has_object(kind, name)
    };
    match required_objects(&pair.new.value).into_iter().find(is_missing) {
        Some((kind, name)) => unknown(msg!("{} `{}` may have changed, and it is not in the input", kind, name)),
        None => Verdict::Harmless("it only triggers the restart"),
    }
}

/// Assesses a changed `apiVersion` within the same API group.
pub(in crate::plan) fn assess_api_version(pair: &ObjectPair<'_>) -> Verdict {
    let identity = &pair.new.object.identity;
    harmless_if(
        schema::knows(&identity.api_version, &identity.kind),
        "the API server converts between the versions of a kind",
    )
}
