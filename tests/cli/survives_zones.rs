//! `rmq survives` for the failure of a zone.

use serde_json::{Value, json};

use crate::rmq;

const ZONE_LABEL: &str = "topology.kubernetes.io/zone";
/// The verdict for a survived failure. Followed by `\n`, it also asserts that no "only if" condition follows.
const RESUME_VERDICT: &str = "producers resume within 20 s, and no acknowledged message is lost.";
const OUTAGE_VERDICT: &str = "producers cannot send until recovery";
/// The exit code of `rmq survives` if the cluster survives the failure.
const SURVIVES: i32 = 0;
/// The exit code of `rmq survives` if the cluster does not survive the failure.
const FAILS: i32 = 1;

fn render(values: &Value) -> String {
    rmq(["render", "-f", "-"]).stdin(values.to_string()).run().success()
}

/// Returns values in which every component has the fields that `fields` returns for it.
fn values_for_each_component(fields: impl Fn(&str) -> Value) -> Value {
    json!({"broker": fields("broker"), "controller": fields("controller"), "namesrv": fields("namesrv")})
}

/// Returns manifests in which each component has a zone constraint. `overrides` replaces its fields.
fn manifests_with_constraint(overrides: &Value) -> String {
    render(&values_for_each_component(|component| {
        let mut constraint = json!({
            "maxSkew": 1, "topologyKey": ZONE_LABEL, "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app.kubernetes.io/component": component}},
        });
        constraint.as_object_mut().unwrap().extend(overrides.as_object().unwrap().clone());
        json!({"topologySpread": [constraint]})
    }))
}

/// Returns one Node manifest per character of `zones`: `aab` puts `n0` and `n1` in `zone-a`, and `n2` in `zone-b`.
fn nodes_in_zones(zones: &str) -> String {
    let node = |(index, zone)| {
        let metadata = json!({"name": format!("n{index}"), "labels": {ZONE_LABEL: format!("zone-{zone}")}});
        format!("---\n{}\n", json!({"apiVersion": "v1", "kind": "Node", "metadata": metadata}))
    };
    zones.chars().enumerate().map(node).collect()
}

/// Runs `rmq survives` on `input`, and asserts its exit code and the `expected` texts in stdout. Returns stdout.
#[track_caller]
fn assert_report(input: &str, flags: &[&str], code: i32, expected: &[&str]) -> String {
    let output = rmq([&["survives", "-f", "-"], flags].concat()).stdin(input).run();
    assert!(output.code == code && expected.iter().all(|text| output.stdout.contains(text)), "{}", output.transcript());
    output.stdout
}

#[test]
fn values_with_zones_get_the_zone_verdict_first() {
    let text = assert_report("zones: 3", &[], SURVIVES, &[&format!("If any one node fails: {RESUME_VERDICT}\n")]);
    assert!(text.starts_with(&format!("If any one zone fails: {RESUME_VERDICT}\n")), "{text}");
    assert_report(
        "zones: 2",
        &[],
        FAILS,
        &[OUTAGE_VERDICT, "Two zones cannot both hold a quorum", "1 of 3 brokers remain"],
    );
    assert_report("{zones: 3, broker: {groups: 3}, proxy: {enabled: true}}", &[], SURVIVES, &[RESUME_VERDICT]);
    assert_report(
        "{zones: 3, mode: dledger, acl: {enabled: false}, broker: {replicas: 5}}",
        &[],
        SURVIVES,
        &["3 of 5 brokers remain"],
    );
    assert_report("{zones: 3, mode: replicated}", &[], FAILS, &["no automatic failover"]);
    assert_report("{zones: 3, controller: {replicas: 1}}", &[], FAILS, &["no quorum"]);
}

#[test]
fn pods_without_a_zone_rule_may_share_a_zone() {
    let text = assert_report("mode: controller", &[], SURVIVES, &[]);
    assert!(!text.contains("zone"), "{text}");
    assert_report("mode: controller", &["--zone"], FAILS, &[OUTAGE_VERDICT, "0 of 3 brokers remain", "set `zones: 3`"]);
}

#[test]
fn only_a_required_constraint_that_selects_the_pods_spreads_them() {
    assert_report(
        &manifests_with_constraint(&json!({"minDomains": 3})),
        &["--zone"],
        SURVIVES,
        &[&format!("{RESUME_VERDICT}\n")],
    );
    assert_report(
        &manifests_with_constraint(&json!({})),
        &["--zone"],
        SURVIVES,
        &["only if the Pods can run in 3 zones"],
    );
    for overrides in [
        json!({"whenUnsatisfiable": "ScheduleAnyway"}),
        json!({"labelSelector": null}),
        json!({"labelSelector": {}}),
        json!({"labelSelector": {"matchLabels": {"app": "other"}}}),
        // This selector counts the Pods of all components together, so one component may still fill a zone.
        json!({"labelSelector": {"matchLabels": {"app.kubernetes.io/name": "rocketmq"}}}),
        // The Pod name is unique, so each Pod is counted alone.
        json!({"matchLabelKeys": ["statefulset.kubernetes.io/pod-name"]}),
        json!({"topologyKey": "kubernetes.io/hostname"}),
        json!({"maxSkew": 2}),
    ] {
        assert_report(&manifests_with_constraint(&overrides), &["--zone"], FAILS, &[OUTAGE_VERDICT]);
    }
}

#[test]
fn anti_affinity_across_zones_spreads_the_pods() {
    let manifests = render(&values_for_each_component(|component| {
        let selector = json!({"matchLabels": {"app.kubernetes.io/component": component}});
        let terms = json!([{"topologyKey": ZONE_LABEL, "labelSelector": selector}]);
        json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}})
    }));
    assert_report(&manifests, &["--zone"], SURVIVES, &[&format!("{RESUME_VERDICT}\n")]);
    // Four nodes in only two zones cannot hold three Pods that each need their own zone.
    assert_report(&(manifests + &nodes_in_zones("aabb")), &["--zone"], FAILS, &["too few zones"]);
}

#[test]
fn a_node_selector_confines_the_pods_to_its_zone() {
    let manifests = render(&json!({"broker": {"nodeSelector": {ZONE_LABEL: "zone-a"}}}));
    assert_report(
        &manifests,
        &["--zone"],
        FAILS,
        &["The worst case is the failure of zone-a.", "0 of 3 brokers remain"],
    );
    assert_report(&manifests, &["--without", "zone-a"], FAILS, &["0 of 3 brokers remain"]);
}

#[test]
fn node_labels_determine_the_zones() {
    // Each letter passed to `nodes_in_zones` is one node: `aab` puts `n0` and `n1` in `zone-a`, and `n2` in `zone-b`.
    let (spread, unspread) = (render(&json!({"zones": 3})), render(&json!({})));
    let spread_over_three_zones = spread.clone() + &nodes_in_zones("aabbcc");
    assert_report(&spread_over_three_zones, &["--zone"], SURVIVES, &[RESUME_VERDICT, "zone-a, zone-b and zone-c"]);
    assert_report(&spread_over_three_zones, &["--without", "zone-b"], SURVIVES, &["2 of 3 brokers remain"]);
    assert_report(&spread_over_three_zones, &["--without", "zone-a,zone-b"], FAILS, &["1 of 3 brokers remain"]);
    assert_report(&spread_over_three_zones, &["--without", "zone-a,n5"], FAILS, &[OUTAGE_VERDICT]);
    assert_report(&(spread + &nodes_in_zones("aabb")), &["--zone"], FAILS, &[OUTAGE_VERDICT, "too few zones"]);
    assert_report(&(unspread.clone() + &nodes_in_zones("abc")), &["--zone"], SURVIVES, &[RESUME_VERDICT]);
    assert_report(&(unspread.clone() + &nodes_in_zones("abbc")), &["--zone"], FAILS, &["the failure of zone-b."]);
    // Without `--zone`, the zone failure is shown, but only a node failure determines the exit code.
    assert_report(
        &(unspread + &nodes_in_zones("abbc")),
        &[],
        SURVIVES,
        &[&format!("If any one zone fails: {OUTAGE_VERDICT}")],
    );
}

#[test]
fn live_placement_overrides_the_rules() {
    let pod = |(ordinal, node)| {
        let metadata = json!({"name": format!("rocketmq-broker-{ordinal}"), "namespace": "default"});
        format!(
            "---\n{}\n",
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"nodeName": node}})
        )
    };
    // `n2` and `n3` are both in `zone-b`, although the values spread the brokers over three zones.
    let pods: String = ["n0", "n2", "n3"].into_iter().enumerate().map(pod).collect();
    let input = render(&json!({"zones": 3})) + &nodes_in_zones("aabbcc") + &pods;
    assert_report(&input, &["--zone"], FAILS, &["the failure of zone-b.", "1 of 3 brokers remain"]);
}

#[test]
fn json_marks_a_zone_verdict() {
    let report = |values: &str, code| -> Value {
        serde_json::from_str(&assert_report(values, &["-o", "json"], code, &[])).unwrap()
    };
    assert_eq!(report("zones: 2", FAILS)["anyZone"], json!({"worst": null, "hasTwoZones": true}));
    assert_eq!(report("zones: 3", SURVIVES)["survived"], true);
    assert_eq!(report("mode: controller", SURVIVES).get("anyZone"), None);
}
