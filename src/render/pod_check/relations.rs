//! What Kubernetes requires of fields in a Pod spec that depend on each other.
//!
//! Source: kubernetes/kubernetes 1.37, `pkg/apis/core/validation/validation.go`.

use std::collections::BTreeSet;

use super::Visit;
use super::fields::{Rule, check_field, has_word};
use crate::diagnostic::msg;
use crate::k8s::Quantity;
use crate::values::schema::format;
use crate::yaml::{Node, Value};

/// The types that have exactly one of some fields.
const ALTERNATIVES: [(&str, &str); 5] = [
    ("Probe", "exec httpGet tcpSocket grpc"),
    ("LifecycleHandler", "exec httpGet tcpSocket sleep"),
    ("EnvVarSource", "fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef"),
    ("EnvFromSource", "configMapRef secretRef"),
    ("DownwardAPIVolumeFile", "fieldRef resourceFieldRef"),
];

const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];
const PROBES: [&str; 3] = ["startupProbe", "livenessProbe", "readinessProbe"];

pub(super) fn check(visit: &mut Visit<'_, '_>, type_name: &str) {
    if let Some((_, fields)) = ALTERNATIVES.iter().find(|(name, _)| *name == type_name)
        && fields.split(' ').filter(|field| visit.has(field)).count() != 1
    {
        visit.report("", msg!("needs exactly one of {}", fields.replace(' ', ", ")));
    }

    match type_name {
        "Toleration" => check_toleration(visit),
        "NodeSelectorRequirement" | "meta/v1.LabelSelectorRequirement" => check_requirement(visit),
        "meta/v1.LabelSelector" => check_labels(visit, "matchLabels"),
        "PodSpec" => {
            check_labels(visit, "nodeSelector");
            check_hooks(visit);
        }
        "ProjectedVolumeSource" => check_projected_paths(visit),
        "VolumeResourceRequirements"
            if visit.has("requests") && visit.node.get_path(&["requests", "storage"]).is_none() =>
        {
            visit.report("requests", msg!("needs `{}`", "storage"));
        }
        "PodAffinityTerm" | "TopologySpreadConstraint" => check_pod_selection(visit),
        "EnvVar" => exclude(visit, "value", "valueFrom"),
        "VolumeMount" => exclude(visit, "subPath", "subPathExpr"),
        "Volume" => check_one_source(visit, 2),
        "VolumeProjection" => check_one_source(visit, 1),
        "ObjectFieldSelector" => check_field_selector(visit),
        "ResourceFieldSelector" => check_resource_selector(visit),
        "ResourceRequirements" => check_resources(visit),
        "SecurityContext" => check_escalation(visit),
        "SeccompProfile" | "AppArmorProfile" => check_profile(visit),
        "Container" => check_container(visit),
        _ => {}
    }
}

fn exclude(visit: &mut Visit<'_, '_>, field: &'static str, other: &str) {
    if visit.has(field) && visit.has(other) {
        visit.report(field, msg!("cannot be combined with `{}`", other));
    }
}

/// Reports a field that is set although the condition, which `setting` describes, does not hold.
fn require_for(visit: &mut Visit<'_, '_>, field: &'static str, holds: bool, setting: &str) {
    if visit.has(field) && !holds {
        visit.report(field, msg!("needs `{}`", setting));
    }
}

fn is_true(node: Option<&Node>) -> bool {
    node.is_some_and(|node| node.value == Value::Bool(true))
}

fn check_toleration(visit: &mut Visit<'_, '_>) {
    let tests_existence = visit.text("operator") == "Exists";
    require_for(visit, "tolerationSeconds", visit.text("effect") == "NoExecute", "effect: NoExecute");
    require_for(visit, "value", !tests_existence, "operator: Equal");
    if !tests_existence {
        check_field(visit, "key", &[Rule::Required]);
    }
}

fn check_requirement(visit: &mut Visit<'_, '_>) {
    let count = visit.node.items("values").len();
    let selects_field = visit.path.contains("matchFields[");
    match visit.text("operator") {
        "In" | "NotIn" if !selects_field => check_field(visit, "values", &[Rule::Required]),
        "Exists" | "DoesNotExist" => require_for(visit, "values", false, "operator: In"),
        _ if count != 1 && visit.has("operator") => visit.report("values", msg!("must have exactly one item")),
        _ => {}
    }

    if selects_field {
        check_field(visit, "key", &[Rule::OneOf("metadata.name")]);
        check_field(visit, "operator", &[Rule::OneOf("In NotIn")]);
        check_field(visit, "values", &[Rule::ObjectName]);
    } else if visit.path.contains("nodeSelectorTerms[") {
        check_field(visit, "values", &[Rule::LabelValue]);
    }
}

fn check_labels(visit: &mut Visit<'_, '_>, field: &'static str) {
    for label in visit.get(field).and_then(Node::as_mapping).into_iter().flatten() {
        if !Rule::LabelKey.accepts_text(&label.key) || !Rule::LabelValue.accepts(&label.value) {
            return visit.report(field, msg!("must have valid label keys and values"));
        }
    }
}

fn check_pod_selection(visit: &mut Visit<'_, '_>) {
    for field in ["matchLabelKeys", "mismatchLabelKeys"] {
        require_for(visit, field, visit.has("labelSelector"), "labelSelector");
    }
    let is_required = visit.text("whenUnsatisfiable") == "DoNotSchedule";
    require_for(visit, "minDomains", is_required, "whenUnsatisfiable: DoNotSchedule");
}

/// `max_fields` counts the source, and the name if there is one.
fn check_one_source(visit: &mut Visit<'_, '_>, max_fields: usize) {
    if visit.node.as_mapping().into_iter().flatten().filter(|entry| visit.has(&entry.key)).count() > max_fields {
        visit.report("", msg!("must have only one source"));
    }
}

/// A variable cannot hold all labels, and a file can hold only metadata.
fn check_field_selector(visit: &mut Visit<'_, '_>) {
    let path = visit.text("fieldPath");
    let is_supported = if visit.path.starts_with("volumes[") {
        path.starts_with("metadata.")
    } else {
        !has_word("metadata.labels metadata.annotations", path)
    };
    if !is_supported {
        visit.report("fieldPath", Rule::FieldPath.requirement());
    }
}

fn check_resource_selector(visit: &mut Visit<'_, '_>) {
    let (bound, name) = visit.text("resource").split_once('.').unwrap_or_default();
    let is_known = has_word("cpu memory ephemeral-storage", name) || name.starts_with("hugepages-");
    if !has_word("limits requests", bound) || !is_known {
        visit.report("resource", msg!("must be a request or a limit, such as `limits.memory`"));
    }
    if visit.path.starts_with("volumes[") {
        check_field(visit, "containerName", &[Rule::Required]);
    }

    let divisors = if name == "cpu" { "1 1m" } else { "1 1k 1M 1G 1T 1P 1E 1Ki 1Mi 1Gi 1Ti 1Pi 1Ei" };
    let divisor = visit.get("divisor").and_then(quantity).map_or(0, |divisor| divisor.milli());
    if divisor != 0 && divisors.split(' ').filter_map(Quantity::parse).all(|known| known.milli() != divisor) {
        visit.report("divisor", Rule::OneOf(divisors).requirement());
    }
}

fn check_projected_paths(visit: &mut Visit<'_, '_>) {
    let mut paths = BTreeSet::new();
    for source in visit.node.items("sources") {
        for kind in ["secret", "configMap", "downwardAPI"] {
            for item in source.get(kind).map_or_default(|projection| projection.items("items")) {
                if !paths.insert(item.get("path").and_then(Node::as_str)) {
                    return visit.report("sources", msg!("must not use a path twice"));
                }
            }
        }
    }
}

/// A hook must not sleep for longer than the Pod's grace period.
fn check_hooks(pod: &mut Visit<'_, '_>) {
    let Some(Value::Int(grace)) = pod.get("terminationGracePeriodSeconds").map(|node| &node.value) else { return };
    for list in CONTAINER_LISTS {
        for (index, container) in pod.node.items(list).iter().enumerate() {
            for hook in ["postStart", "preStop"] {
                let Some(sleep) = container.get_path(&["lifecycle", hook, "sleep"]) else { continue };
                pod.descend(sleep, &format!("{list}[{index}].lifecycle.{hook}.sleep"), |sleep| {
                    check_field(sleep, "seconds", &[Rule::Between(0, *grace)]);
                });
            }
        }
    }
}

fn quantity(node: &Node) -> Option<Quantity> {
    Quantity::parse(&node.scalar_to_string()?)
}

fn check_resources(visit: &mut Visit<'_, '_>) {
    for field in ["requests", "limits"] {
        for amount in visit.get(field).and_then(Node::as_mapping).into_iter().flatten() {
            if !format::RESOURCE_NAME.accepts(&amount.key) {
                visit.report(field, msg!("must name resources such as `cpu` and `memory`"));
            } else if amount.value.scalar_to_string().is_some_and(|text| text.starts_with('-')) {
                visit.report(field, Rule::Between(0, i64::MAX).requirement());
            }
        }
    }

    for request in visit.get("requests").and_then(Node::as_mapping).into_iter().flatten() {
        let limit = visit.node.get_path(&["limits", &request.key]).and_then(quantity);
        if limit.zip(quantity(&request.value)).is_some_and(|(limit, request)| request.milli() > limit.milli()) {
            visit.report("requests", msg!("must not exceed `limits`"));
        }
    }
}

fn check_escalation(visit: &mut Visit<'_, '_>) {
    let forbids = visit.get("allowPrivilegeEscalation").is_some_and(|node| node.value == Value::Bool(false));
    if forbids && is_true(visit.get("privileged")) {
        exclude(visit, "privileged", "allowPrivilegeEscalation");
    }
}

fn check_profile(visit: &mut Visit<'_, '_>) {
    let is_local = visit.text("type") == "Localhost";
    require_for(visit, "localhostProfile", is_local, "type: Localhost");
    if is_local && visit.node.get("localhostProfile").and_then(Node::as_str).is_none() {
        visit.report("localhostProfile", Rule::Required.requirement());
    }
}

fn check_container(visit: &mut Visit<'_, '_>) {
    if visit.path.starts_with("initContainers[") {
        for field in PROBES.into_iter().chain(["lifecycle"]) {
            require_for(visit, field, visit.text("restartPolicy") == "Always", "restartPolicy: Always");
        }
    }
    for field in PROBES {
        let Some(probe) = visit.get(field) else { continue };
        visit.descend(probe, field, |probe| match field {
            "readinessProbe" => require_for(probe, "terminationGracePeriodSeconds", false, "livenessProbe"),
            _ => check_field(probe, "successThreshold", &[Rule::Between(0, 1)]),
        });
    }

    check_unique(visit, &["ports"], &["name"]);
    check_unique(visit, &["volumeMounts"], &["mountPath"]);
    let is_privileged = is_true(visit.node.get_path(&["securityContext", "privileged"]));
    for (index, mount) in visit.node.items("volumeMounts").iter().enumerate() {
        visit.descend(mount, &format!("volumeMounts[{index}]"), |mount| {
            let is_allowed = is_privileged || mount.text("mountPropagation") != "Bidirectional";
            require_for(mount, "mountPropagation", is_allowed, "privileged: true");
            let is_allowed = is_true(mount.get("readOnly")) || mount.text("recursiveReadOnly") == "Disabled";
            require_for(mount, "recursiveReadOnly", is_allowed, "readOnly: true");
            let is_allowed =
                matches!(mount.text("mountPropagation"), "" | "None") || mount.text("recursiveReadOnly") == "Disabled";
            require_for(mount, "recursiveReadOnly", is_allowed, "mountPropagation: None");
        });
    }
}

/// Reports an item of these lists that has the same `keys` as an earlier one.
fn check_unique(visit: &mut Visit<'_, '_>, lists: &[&str], keys: &[&'static str]) {
    let mut seen = BTreeSet::new();
    for list in lists {
        for (index, item) in visit.node.items(list).iter().enumerate() {
            let identity: Option<Vec<&str>> = keys.iter().map(|key| item.get(key)?.as_str()).collect();
            if let (Some(identity), Some(key)) = (identity.filter(|texts| !texts.contains(&"")), keys.first())
                && !seen.insert(identity)
            {
                visit.descend(item, &format!("{list}[{index}]"), |item| item.report(key, msg!("must be unique")));
            }
        }
    }
}

/// Checks that the names in a Pod spec are unique, and that each mount names a volume or one of `claim_templates`.
pub(super) fn check_names(pod: &mut Visit<'_, '_>, claim_templates: &[Node]) {
    check_unique(pod, &CONTAINER_LISTS, &["name"]);
    check_unique(pod, &["volumes"], &["name"]);
    check_unique(pod, &["topologySpreadConstraints"], &["topologyKey", "whenUnsatisfiable"]);

    let volumes =
        pod.node.items("volumes").iter().chain(claim_templates.iter().filter_map(|claim| claim.get("metadata")));
    let names: BTreeSet<&str> = volumes.filter_map(|volume| volume.get("name")?.as_str()).collect();
    for list in CONTAINER_LISTS {
        for (index, container) in pod.node.items(list).iter().enumerate() {
            for (position, mount) in container.items("volumeMounts").iter().enumerate() {
                if mount.get("name").and_then(Node::as_str).is_none_or(|name| names.contains(name)) {
                    continue;
                }
                let choices = names.iter().take(16).copied().collect::<Vec<_>>().join(", ");
                pod.descend(mount, &format!("{list}[{index}].volumeMounts[{position}]"), |mount| {
                    mount.report("name", msg!("must be one of {}", choices));
                });
            }
        }
    }
}
