//! `rmq plan` with live objects as the old state. The e2e tests also cover this with a real API server.

use rmq::plan::Severity;

use crate::{apply_replacements, assess, plan_text, read, render, worst_severity};

/// The lines that identify the brokers' StatefulSet in the output of `render_as_live`.
const BROKER_STATEFUL_SET_HEADER: &str = "kind: StatefulSet\nmetadata:\n  uid: abc\n  name: rocketmq-broker\n";
/// Values that restart the brokers when they replace the defaults.
const RESTARTING_VALUES: &str = "broker: {resources: {limits: {memory: 8Gi}}}";

/// Renders `values` as an API server would return the objects. Adds `broker_fields` to the brokers' StatefulSet.
pub(crate) fn render_as_live(values: &str, broker_fields: &str) -> String {
    let text = render(values).replace("\nmetadata:\n", "\nmetadata:\n  uid: abc\n");
    apply_replacements(
        &text,
        &[
            (BROKER_STATEFUL_SET_HEADER, &format!("{broker_fields}\n{BROKER_STATEFUL_SET_HEADER}")),
            // The same quantity in another notation, which must not count as a change.
            ("memory: 3Gi", "memory: 3072Mi"),
        ],
    )
}

/// Returns a YAML document for a live object of the `rocketmq` release. `extra_fields` is top-level YAML.
fn live_object(kind: &str, name: &str, extra_fields: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: {kind}\nmetadata: {{uid: x, name: {name}, namespace: default, labels: {{app.kubernetes.io/instance: rocketmq}}}}\n{extra_fields}\n"
    )
}

#[test]
fn objects_from_a_real_api_server_equal_their_manifests() {
    let result = assess(&read("tests/data/plan/healthy.live.yaml"), &read("tests/data/lint/healthy.yaml"));
    assert_eq!(plan_text(&result), "No changes.\n");
}

#[test]
fn live_objects_that_apply_would_not_touch_are_ignored() {
    let other_release =
        render_as_live("", "").replace("rocketmq-", "orders-").replace("instance: rocketmq", "instance: orders");
    let pvc = live_object("PersistentVolumeClaim", "store-rocketmq-broker-0", "spec: {volumeName: pvc-1}");
    let by_helm = render_as_live("", "")
        .replace("managed-by: rmq", "managed-by: Helm")
        .replace("namespace: default", "namespace: mq")
        .replace(".default.svc", ".mq.svc");
    let restarted = apply_replacements(
        &render_as_live("", ""),
        &[(
            "        rmq.dev/config-checksum",
            "        kubectl.kubernetes.io/restartedAt: now\n        rmq.dev/config-checksum",
        )],
    );
    // The empty text stands for the default values.
    for old in [render_as_live("", "") + &pvc, other_release + &render_as_live("", ""), restarted] {
        assert_eq!(plan_text(&assess(&old, "")), "No changes.\n");
    }
    // The config checksums and the Jobs' names depend on the namespace. The plan must add no other object.
    let result = assess(&by_helm, "");
    assert!(result.added == 2 && worst_severity(&result) <= Some(Severity::Restart), "{}", plan_text(&result));
}

#[test]
fn a_changed_field_is_detected_in_live_objects() {
    let result = assess(&render_as_live("", ""), RESTARTING_VALUES);
    assert_eq!(result.restarts, ["StatefulSet rocketmq-broker"]);
    assert_eq!(result.effects[0].changes, ["containers[broker].resources.limits.memory: 3072Mi → 8Gi"]);
}

#[test]
fn only_fields_owned_by_the_applying_field_manager_count_as_removed() {
    let values = "broker: {podAnnotations: {example.com/inject: 'yes'}}";
    for (owned, is_restarted) in [("f:example.com/inject", true), ("f:other", false)] {
        let fields = format!("{{f:spec: {{f:template: {{f:metadata: {{f:annotations: {{{owned}: {{}}}}}}}}}}}}");
        let header_with_managers = format!(
            "{BROKER_STATEFUL_SET_HEADER}  managedFields: [{{manager: kubectl, operation: Apply, fieldsV1: {fields}}}]\n"
        );
        let live =
            apply_replacements(&render_as_live(values, ""), &[(BROKER_STATEFUL_SET_HEADER, &header_with_managers)]);
        // The new values are empty, so they no longer set the annotation.
        let result = assess(&live, "");
        assert_eq!(!result.restarts.is_empty(), is_restarted, "{}", plan_text(&result));
    }
}

#[test]
fn a_restart_with_unready_pods_is_an_outage() {
    // `Severity::Outage` is an outage.
    for (ready, severity) in [(3, Severity::Restart), (2, Severity::Outage)] {
        let result =
            assess(&render_as_live("", &format!("status: {{replicas: 3, readyReplicas: {ready}}}")), RESTARTING_VALUES);
        assert_eq!(worst_severity(&result), Some(severity), "{}", plan_text(&result));
    }
}

#[test]
fn a_restart_needs_schedulable_nodes_with_enough_memory() {
    let live_with_nodes = |is_one_cordoned: bool, memory: &str| -> String {
        let node = |name: &str| {
            let is_cordoned = is_one_cordoned && name == "c";
            let fields =
                format!("spec: {{unschedulable: {is_cordoned}}}\nstatus: {{allocatable: {{memory: {memory}}}}}");
            live_object("Node", name, &fields)
        };
        render_as_live("", "") + &["a", "b", "c"].map(node).concat()
    };
    let larger = "broker: {resources: {requests: {memory: 6Gi}, limits: {memory: 8Gi}}}";
    for (old, expected) in [
        (live_with_nodes(false, "16Gi"), "Brokers restart one at a time"),
        (live_with_nodes(true, "16Gi"), "cordoned"),
        (live_with_nodes(false, "4Gi"), "too little free"),
    ] {
        let text = plan_text(&assess(&old, larger));
        assert!(text.lines().next().unwrap().contains(expected), "{text}");
    }
}

#[test]
fn a_kind_missing_from_the_live_objects_is_not_compared() {
    let without = |kind: &str| {
        render_as_live("", "")
            .split("---\n")
            .filter(|object| !object.contains(&format!("\nkind: {kind}\n")))
            .collect::<Vec<_>>()
            .join("---\n")
    };
    let result = assess(&without("PodDisruptionBudget"), "");
    assert!(result.not_compared == ["PodDisruptionBudget"] && result.not_assessed.is_empty(), "{}", plan_text(&result));
    let result = assess(&without("ConfigMap"), "");
    assert!(result.effects.is_empty() && plan_text(&result).contains("include no ConfigMap"), "{}", plan_text(&result));
}

#[test]
fn other_objects_in_the_namespace_decide_the_verdict() {
    let other = |kind: &str, name: &str, fields: &str| {
        let group = if kind == "NetworkPolicy" { "networking.k8s.io/" } else { "" };
        format!(
            "---\napiVersion: {group}v1\nkind: {kind}\nmetadata: {{uid: x, name: {name}, namespace: default}}\n{fields}\n"
        )
    };
    let team_egress = "spec: {podSelector: {matchLabels: {team: pay}}, policyTypes: [Egress], egress: [{}]}";
    let quota = "{hard: {requests.memory: 12Gi}, used: {requests.memory: 11Gi}}";
    for (old, objects, new, expected) in [
        (
            "commonLabels: {team: pay}",
            other("NetworkPolicy", "deny", "spec: {podSelector: {}, policyTypes: [Egress]}")
                + &other("NetworkPolicy", "team", team_egress),
            "{}",
            "- metadata.labels.team",
        ),
        ("{}", other("Service", "shop", "spec: {selector: {app: shop}}"), "commonLabels: {app: shop}", "Not assessed"),
        (
            "proxy: {enabled: true, autoscaling: {minReplicas: 2, maxReplicas: 8}}",
            other("ResourceQuota", "team", &format!("spec: {{hard: {{requests.memory: 12Gi}}}}\nstatus: {quota}")),
            "proxy: {enabled: true, autoscaling: {minReplicas: 6, maxReplicas: 8}}",
            "ResourceQuota team has too little",
        ),
        (
            "proxy: {enabled: true}",
            other("LimitRange", "limits", "spec: {limits: [{type: Container, default: {memory: 1Gi}}]}"),
            "proxy: {enabled: true, jvm: {heap: 1Gi}}",
            "can be OOMKilled",
        ),
    ] {
        let result = assess(&(render(old) + &objects), new);
        let is_flagged = !result.not_assessed.is_empty() || worst_severity(&result) >= Some(Severity::Outage);
        assert!(is_flagged && plan_text(&result).contains(expected), "{new}: {}", plan_text(&result));
    }
}
