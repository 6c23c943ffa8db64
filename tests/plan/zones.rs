//! `rmq plan` on changes to the rules that spread Pods across zones.

use rmq::plan::{Plan, Severity};

use crate::live::render_as_live;
use crate::{assess, plan_text, worst_severity};

/// A phrase in the plan if a stricter zone spread may conflict with existing volumes.
const VOLUMES_STAY: &str = "existing zonal volumes stay in their zone";
/// A phrase in the plan if a change weakens the zone spread.
const WEAKER_SPREAD_PHRASE: &str = "no longer certain to survive a zone outage";
const ZONE_KEY: &str = "topologyKey: topology.kubernetes.io/zone";
const BROKER_SELECTOR: &str = "labelSelector: {matchLabels: {app.kubernetes.io/component: broker}}";

/// Returns values with one required zone spread for the brokers.
fn broker_spread(fields: &str) -> String {
    format!("broker: {{topologySpread: [{{{ZONE_KEY}, whenUnsatisfiable: DoNotSchedule, {fields}}}]}}")
}

fn broker_anti_affinity() -> String {
    let terms = format!("requiredDuringSchedulingIgnoredDuringExecution: [{{{ZONE_KEY}, {BROKER_SELECTOR}}}]");
    format!("broker: {{affinity: {{podAntiAffinity: {{{terms}}}}}}}")
}

/// Returns a live default cluster. Each letter of `node_zones` is the zone of one node; `-` is a node without a zone.
/// The brokers run on the nodes with the indexes `broker_nodes`, and the controllers on the first three nodes.
fn live_cluster(node_zones: &str, broker_nodes: [usize; 3]) -> String {
    let node_manifest = |index: usize, zone: char| {
        let labels = if zone == '-' { String::new() } else { format!("topology.kubernetes.io/zone: {zone}") };
        format!("---\napiVersion: v1\nkind: Node\nmetadata: {{uid: x, name: n{index}, labels: {{{labels}}}}}\n")
    };
    let pod_manifest = |owner: &str, ordinal: usize, node: usize| {
        format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{uid: x, name: {owner}-{ordinal}, namespace: default, \
             ownerReferences: [{{kind: StatefulSet, name: {owner}}}]}}\nspec: {{nodeName: n{node}}}\n"
        )
    };
    let mut stream = render_as_live("", "");
    for (index, zone) in node_zones.chars().enumerate() {
        stream += &node_manifest(index, zone);
    }
    for (ordinal, broker_node) in broker_nodes.into_iter().enumerate() {
        stream += &pod_manifest("rocketmq-broker", ordinal, broker_node);
        stream += &pod_manifest("rocketmq-controller", ordinal, ordinal);
    }
    stream
}

/// Returns the reasons why the changes of a workload are not assessed.
fn unknown_reasons(result: &Plan, workload: &str) -> String {
    let notes = result.not_assessed.iter().filter(|note| note.object.ends_with(workload));
    notes.filter_map(|note| note.reason.as_deref()).collect()
}

fn assert_only_restarts(result: &Plan) {
    let text = plan_text(result);
    assert!(result.not_assessed.is_empty() && !text.contains(WEAKER_SPREAD_PHRASE), "{text}");
    assert_eq!(worst_severity(result), Some(Severity::Restart), "{text}");
}

#[test]
fn turning_zones_on_is_not_assessed_without_live_pods_and_nodes() {
    let result = assess("proxy: {enabled: true}", "{zones: 3, proxy: {enabled: true}}");
    for workload in ["broker", "controller"] {
        let reason = unknown_reasons(&result, workload);
        assert!(reason.contains(VOLUMES_STAY) && reason.contains("guides/zones.md"), "{}", plan_text(&result));
    }
    for workload in ["namesrv", "proxy"] {
        let reason = unknown_reasons(&result, workload);
        assert!(reason.contains("nodes span at least") && !reason.contains("volume"), "{}", plan_text(&result));
    }
}

#[test]
fn a_new_tighter_or_newly_effective_rule_is_not_assessed() {
    let skew = |skew: u32| broker_spread(&format!("maxSkew: {skew}, {BROKER_SELECTOR}"));
    for (old, new) in [
        ("zones: 2".to_owned(), "zones: 3".to_owned()),
        (skew(2), skew(1)),
        (broker_spread("maxSkew: 1"), skew(1)),
        (skew(1).replace("DoNotSchedule", "ScheduleAnyway"), skew(1)),
        ("{}".to_owned(), broker_anti_affinity()),
    ] {
        let result = assess(&old, &new);
        let text = plan_text(&result);
        assert!(
            unknown_reasons(&result, "broker").contains(VOLUMES_STAY) && !text.contains(WEAKER_SPREAD_PHRASE),
            "{new}: {text}"
        );
    }
}

/// `live_cluster` takes one letter per node for its zone (`-` for none), and then the node index of each broker.
#[test]
fn live_pods_and_nodes_decide_whether_the_rollout_stalls() {
    assert_only_restarts(&assess(&live_cluster("abca", [0, 1, 2]), "zones: 3"));
    assert_only_restarts(&assess(&live_cluster("abca", [0, 1, 2]), &broker_anti_affinity()));
    // With two zones, two of three Pods must share one.
    assert_only_restarts(&assess(&live_cluster("aba", [0, 1, 2]), "zones: 2"));
    for (old, new, expected) in [
        (live_cluster("abca", [0, 1, 3]), "zones: 3", "2 Pods run in zone `a`"),
        (live_cluster("abca", [0, 1, 3]), "zones: 2", "2 Pods run in zone `a`"),
        (live_cluster("aba", [0, 1, 2]), "zones: 3", "2 Pods run in zone `a`"),
        (live_cluster("aba", [0, 1, 2]), &broker_anti_affinity(), "2 Pods run in zone `a`"),
        (live_cluster("aaa", [0, 1, 2]), "zones: 2", "need nodes in 2 zones, but the nodes span only 1"),
        (live_cluster("---", [0, 1, 2]), "zones: 3", "no node has the label"),
    ] {
        let result = assess(&old, new);
        let is_stall = |severity, guide| severity == Severity::Outage && guide == Some("zones.md");
        let mut effects = result.effects.iter().filter(|effect| is_stall(effect.severity, effect.guide));
        assert!(effects.any(|effect| effect.message.contains(expected)), "{new}: {}", plan_text(&result));
    }
    let result = assess(&live_cluster("abc-", [0, 1, 3]), "zones: 3");
    assert!(unknown_reasons(&result, "broker").contains(VOLUMES_STAY), "{}", plan_text(&result));
}

#[test]
fn a_constraint_that_selects_no_pods_needs_only_the_zone_label() {
    assert_only_restarts(&assess(&broker_spread("maxSkew: 2"), &broker_spread("maxSkew: 1, labelSelector: {}")));
    let result = assess("{}", &broker_spread("maxSkew: 1"));
    assert!(unknown_reasons(&result, "broker").contains("unless nodes have the label"), "{}", plan_text(&result));
}

#[test]
fn a_user_constraint_before_the_zone_spread_does_not_change_the_spread() {
    let soft = "{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, ";
    let with_user_constraint = format!("{{zones: 3, broker: {{topologySpread: [{soft}{BROKER_SELECTOR}}}]}}}}");
    assert_only_restarts(&assess("zones: 3", &with_user_constraint));
    assert_only_restarts(&assess(&with_user_constraint, "zones: 3"));
}

#[test]
fn a_weaker_spread_reduces_fault_tolerance() {
    let skew = |skew: u32| broker_spread(&format!("maxSkew: {skew}, {BROKER_SELECTOR}"));
    for (old, new) in [
        ("zones: 3", "{}"),
        ("zones: 3", "zones: 2"),
        (&skew(1), &skew(2)),
        (&skew(1), &broker_spread("maxSkew: 1")),
        (&skew(1), &skew(1).replace("maxSkew", "matchLabelKeys: [statefulset.kubernetes.io/pod-name], maxSkew")),
        (&broker_anti_affinity(), "{}"),
    ] {
        let text = plan_text(&assess(old, new));
        assert!(text.lines().next().unwrap().contains(WEAKER_SPREAD_PHRASE), "{old} to {new}: {text}");
    }
}
