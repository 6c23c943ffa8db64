//! Decides which objects can affect RocketMQ. The plan only counts changes to other objects, without assessing them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::agent;
use super::json::{self, Lookup, visit_fields};
use super::side::{Object, Side, label};
use crate::discovery::{Selector, Workload, includes};

/// Kinds that can affect RocketMQ Pods without referring to them by name.
const IMPLICITLY_APPLIED_KINDS: [&str; 9] = [
    "LimitRange",
    "MutatingWebhookConfiguration",
    "Namespace",
    "Node",
    "PeerAuthentication",
    "ResourceQuota",
    "SecurityContextConstraints",
    "Sidecar",
    "ValidatingWebhookConfiguration",
];

/// The objects, hosts and labels that the RocketMQ workloads in a set of manifests refer to.
#[derive(Debug, Default)]
pub(super) struct References {
    /// The objects that the RocketMQ Pods need, as `KIND NAME`.
    pub(super) objects: BTreeSet<String>,
    /// The label keys that any selector in the input uses.
    pub(super) selector_keys: BTreeSet<String>,
    /// The names of the RocketMQ workloads, of their Services, and of the objects that their Pods refer to.
    names: BTreeSet<String>,
    /// The DNS labels (dot-separated segments) of the host names in the RocketMQ workloads and config files.
    hosts: BTreeSet<String>,
    /// The names of the PVCs that `volumeClaimTemplates` create, without the ordinal.
    pvc_prefixes: BTreeSet<String>,
    /// Maps each Pod label, as `key=value`, to the indexes of the workloads whose Pods have it.
    workloads_by_label: BTreeMap<String, Vec<usize>>,
    /// The object indexes of the Services that select RocketMQ Pods, keyed by the last `key=value` of each selector.
    services: BTreeMap<String, Vec<usize>>,
    /// True if the RocketMQ operator creates Pods. It mounts ConfigMaps that no manifest refers to.
    has_operator: bool,
}

impl References {
    /// Scans one set of manifests for selector keys, and for the objects and hosts that its RocketMQ workloads refer
    /// to.
    pub(super) fn new(side: &Side<'_>) -> Self {
        let mut references = Self::default();
        let mut indexed_services = BTreeSet::new();
        for object in &side.objects {
            if matches!(object.identity.kind.as_str(), "ConfigMap" | "Secret") {
                continue;
            }
            let value = object.value();
            visit_fields(value.at("spec"), &mut |key, field| match key {
                "matchLabels" | "selector" => references.selector_keys.extend(json::parse_labels(field).into_keys()),
                // The `key` of a `matchExpressions` entry.
                "key" => references.selector_keys.extend(field.as_str().map(str::to_owned)),
                _ => {}
            });
            let Some(workload) = side.workload(object) else { continue };
            for (kind, name) in required_objects(&value) {
                references.objects.insert(label(kind, name));
                references.names.insert(name.to_owned());
            }
            let templates =
                value.items("spec.volumeClaimTemplates").iter().filter_map(|claim| claim.text("metadata.name"));
            references.pvc_prefixes.extend(templates.map(|template| format!("{template}-{}", object.identity.name)));
            references.names.insert(object.identity.name.clone());
            references.add_hosts(&object.json);
            references.has_operator |= workload.operated.is_some();
            for service in side.inventory.services_of(workload) {
                references.names.insert(service.identity.name.clone());
                // Index each Service once, under one label of its selector. Every Pod that it selects has that label.
                let is_first_visit = indexed_services.insert(service.place.document);
                if is_first_visit && let Some((key, value)) = service.selector.last_key_value() {
                    references.services.entry(format!("{key}={value}")).or_default().push(service.place.document);
                }
            }
        }
        for (index, workload) in side.inventory.workloads.iter().enumerate() {
            for (key, value) in &workload.labels {
                references.workloads_by_label.entry(format!("{key}={value}")).or_default().push(index);
            }
        }
        for file in side.inventory.config_maps.iter().flat_map(|map| &map.entries) {
            references.add_hosts(&file.text.value);
            // `brokerIP1` and `brokerIP2` hold a host without a port, so add a dummy port for `add_hosts`.
            for line in file.text.value.lines().filter(|line| line.trim_start().starts_with("brokerIP")) {
                references.add_hosts(&format!("{}:0", line.trim_end()));
            }
        }
        references
    }

    /// Finds every `HOST:PORT` in `text`, and adds the DNS labels of its host to `hosts`.
    fn add_hosts(&mut self, text: &str) {
        let tokens = text.split(|ch: char| !ch.is_ascii_alphanumeric() && !matches!(ch, '-' | '.' | ':'));
        let hosts = tokens.filter_map(|token| token.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok()));
        for name in hosts.flat_map(|(host, _)| host.split('.')) {
            if !self.hosts.contains(name) {
                self.hosts.insert(name.to_owned());
            }
        }
    }

    /// Returns true for a PVC that RocketMQ Pods mount.
    pub(super) fn is_pvc_mounted(&self, pvc_name: &str) -> bool {
        self.objects.contains(&label("PersistentVolumeClaim", pvc_name))
            || pvc_name.rsplit_once('-').is_some_and(|(prefix, _)| self.pvc_prefixes.contains(prefix))
    }

    /// Returns true if a configured `HOST:PORT` can refer to a Service of this name.
    pub(super) fn is_configured_host(&self, service: &str) -> bool {
        self.hosts.contains(service)
    }
}

/// Returns the kind and name of each object that the Pods of a workload need.
pub(super) fn required_objects(workload: &Value) -> Vec<(&'static str, &str)> {
    let mut needed = Vec::new();
    visit_fields(workload.at("spec"), &mut |key, field| {
        let kind = match key {
            "configMap" | "configMapRef" | "configMapKeyRef" => "ConfigMap",
            "secret" | "secretRef" | "secretKeyRef" | "secretName" | "imagePullSecrets" => "Secret",
            "claimName" => "PersistentVolumeClaim",
            "serviceAccount" | "serviceAccountName" => "ServiceAccount",
            "serviceName" => "Service",
            "storageClassName" => "StorageClass",
            "priorityClassName" => "PriorityClass",
            "runtimeClassName" => "RuntimeClass",
            _ => return,
        };
        let items = field.as_array().map_or(std::slice::from_ref(field), Vec::as_slice);
        needed.extend(
            items.iter().filter_map(|item| item.as_str().or_else(|| item.text("name"))).map(|name| (kind, name)),
        );
    });
    needed
}

/// Returns true if an object belongs to the RocketMQ cluster, is needed by RocketMQ Pods, or selects such Pods.
pub(super) fn is_related(side: &Side<'_>, object: &Object, value: &Value) -> bool {
    let (kind, name) = (object.identity.kind.as_str(), object.identity.name.as_str());
    if side.workload(object).is_some() || side.component_label(value).is_some() {
        return true;
    }
    let references = side.references();
    if references.objects.contains(&object.label()) {
        return true;
    }
    match kind {
        "Service" => references.names.contains(name) || references.is_configured_host(name),
        "Endpoints" | "EndpointSlice" => references.is_configured_host(name),
        // CoreDNS resolves the brokers' names, and the operator mounts ConfigMaps that no manifest refers to.
        "ConfigMap" => name.contains("coredns") || references.has_operator || agent::is_agent_config_map(value),
        // These matter only if a RocketMQ Pod refers to them, which was checked above.
        "Secret" | "ServiceAccount" => false,
        "PersistentVolumeClaim" => references.is_pvc_mounted(name),
        "PersistentVolume" => value.text("spec.claimRef.name").is_none_or(|claim| references.is_pvc_mounted(claim)),
        "StorageClass" => value.annotation("storageclass.kubernetes.io/is-default-class").is_some(),
        "PodDisruptionBudget" => selects_any_workload(side, object, &json::parse_selector(value.at("spec.selector"))),
        // A policy for other Pods can still cut off clients, through its egress rules.
        "NetworkPolicy" => {
            selects_any_workload(side, object, &json::parse_selector(value.at("spec.podSelector")))
                || refers_to_rocketmq(side, object, value.at("spec.egress"))
        }
        _ if value.pod_spec().at("containers").is_array() || kind == "CronJob" => {
            is_related_workload(side, object, value)
        }
        // Objects of some kinds, such as policies, can affect the Pods without naming them.
        _ => {
            IMPLICITLY_APPLIED_KINDS.contains(&kind)
                || kind.contains("Policy")
                || refers_to_rocketmq(side, object, value)
        }
    }
}

/// Returns the RocketMQ workloads that `selector` matches. `object` is the object that contains the selector.
pub(super) fn selected_workloads<'a>(
    side: &'a Side<'_>,
    object: &'a Object,
    selector: &'a Selector,
) -> impl Iterator<Item = &'a Workload> {
    let workloads = &side.inventory.workloads;
    let workloads_by_label = &side.references().workloads_by_label;
    let indexes_per_label = selector
        .labels
        .iter()
        .map(|(key, value)| workloads_by_label.get(&format!("{key}={value}")).map_or(&[][..], Vec::as_slice));
    // Check only the workloads that have the selector's rarest label. If it has no `matchLabels`, check all workloads.
    let (rarest_label_indexes, all_indexes) = match indexes_per_label.min_by_key(|indexes| indexes.len()) {
        Some(indexes) => (indexes, 0..0),
        None => (&[][..], 0..workloads.len()),
    };
    let candidates = rarest_label_indexes.iter().copied().chain(all_indexes);
    candidates.filter_map(move |index| workloads.get(index)).filter(move |workload| {
        let may_share_namespace = match (&object.identity.namespace, &workload.identity.namespace) {
            (Some(selector_namespace), Some(workload_namespace)) => selector_namespace == workload_namespace,
            _ => true,
        };
        may_share_namespace && selector.matches(&workload.labels)
    })
}

fn selects_any_workload(side: &Side<'_>, object: &Object, selector: &Selector) -> bool {
    selected_workloads(side, object, selector).next().is_some()
}

/// Returns true for a non-server workload that runs a RocketMQ image or `mqadmin`, or shares a PVC or Service with a
/// server.
fn is_related_workload(side: &Side<'_>, object: &Object, value: &Value) -> bool {
    let mut runs_rocketmq = false;
    visit_fields(value, &mut |key, field| {
        runs_rocketmq |= match (key, field) {
            ("image", Value::String(image)) => image.contains("rocketmq"),
            ("command" | "args", Value::Array(words)) => {
                words.iter().filter_map(Value::as_str).any(|word| word.contains("mqadmin"))
            }
            // A variable can hold the script.
            ("value", Value::String(text)) => text.contains("mqadmin"),
            _ => false,
        };
    });
    if runs_rocketmq {
        return true;
    }
    let references = side.references();
    let shares_pvc = required_objects(value)
        .iter()
        .any(|(kind, name)| *kind == "PersistentVolumeClaim" && references.is_pvc_mounted(name));
    if shares_pvc {
        return true;
    }
    let labels_path = if object.identity.kind == "Pod" { "metadata.labels" } else { "spec.template.metadata.labels" };
    let labels = json::parse_labels(value.at(labels_path));
    let service_indexes =
        labels.iter().filter_map(|(key, value)| references.services.get(&format!("{key}={value}"))).flatten();
    service_indexes
        .filter_map(|index| side.objects.get(*index))
        .filter_map(|service_object| side.inventory.service_at(&service_object.place))
        .any(|service| includes(&labels, &service.selector))
}

/// Returns true if an object of an unfamiliar kind names a RocketMQ object or selects RocketMQ Pods.
fn refers_to_rocketmq(side: &Side<'_>, object: &Object, value: &Value) -> bool {
    let names = &side.references().names;
    let is_name = |text: &str| text.split('.').next().is_some_and(|name| names.contains(name));
    let mut is_mentioned = object.identity.api_version.contains("rocketmq");
    visit_fields(value, &mut |key, field| {
        if is_mentioned {
            return;
        }
        let items = field.as_array().map_or(std::slice::from_ref(field), Vec::as_slice);
        // Skip keys such as `release` and prefixed labels: unrelated objects share their values.
        let may_name_object = !key.contains('/') && !matches!(key, "namespace" | "release");
        let names_object = may_name_object && items.iter().filter_map(Value::as_str).any(is_name);
        let is_selector = !field.at("matchLabels").is_null();
        is_mentioned =
            names_object || (is_selector && selects_any_workload(side, object, &json::parse_selector(field)));
    });
    is_mentioned
}
