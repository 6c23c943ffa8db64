//! `rmq survives` on objects that were read from an API server.

use crate::rmq;
use crate::survives::{OUTAGE_VERDICT, RESUME_VERDICT, run_survives};

const MINIMAL_MANIFESTS: &str = include_str!("../data/golden/minimal.yaml");

/// Returns a Pod as a YAML list item. `owner` has the form `Kind/name`.
fn pod_item(name: &str, owner: &str, node: &str, ready: &str) -> String {
    let (kind, owner) = owner.split_once('/').unwrap();
    format!(
        "- apiVersion: v1
  kind: Pod
  metadata: {{name: {name}, namespace: default, ownerReferences: [{{kind: {kind}, name: {owner}, controller: true}}]}}
  spec: {{nodeName: {node}, containers: [{{name: main, image: 'apache/rocketmq:5.5.0', command: [sh, mqbroker]}}]}}
  status: {{phase: Running, conditions: [{{type: Ready, status: '{ready}'}}]}}
"
    )
}

/// Returns the name server, controller and broker Pods as YAML list items.
///
/// Each character describes one Pod: `a` is a ready Pod on `node-a`, and `A` is an unready Pod on `node-a`.
fn pod_items([name_servers, controllers, brokers]: [&str; 3]) -> String {
    let mut items = String::new();
    for (component, nodes) in [("namesrv", name_servers), ("controller", controllers), ("broker", brokers)] {
        for (ordinal, node) in nodes.chars().enumerate() {
            let (name, owner) =
                (format!("rocketmq-{component}-{ordinal}"), format!("StatefulSet/rocketmq-{component}"));
            let ready = if node.is_uppercase() { "False" } else { "True" };
            items += &pod_item(&name, &owner, &format!("node-{}", node.to_lowercase()), ready);
        }
    }
    items
}

/// Returns the Node `node-{suffix}` as a YAML list item. `extra_fields` holds more top-level fields in flow style.
fn node_item(suffix: char, zone: &str, extra_fields: &str) -> String {
    let metadata = format!("{{name: node-{suffix}, labels: {{topology.kubernetes.io/zone: {zone}}}}}");
    format!("- {{apiVersion: v1, kind: Node, metadata: {metadata}, {extra_fields}}}\n")
}

/// Returns `manifests`, followed by a `kind: List` document that holds `items`.
fn append_list(manifests: &str, items: &[String]) -> String {
    format!("{manifests}---\napiVersion: v1\nkind: List\nitems:\n{}", items.concat())
}

/// The empty `--without` value, for which `rmq survives` reports the worst failure of any one node.
const ANY_NODE: &str = "";
/// The exit code of `rmq survives` if the cluster survives the failure.
const SURVIVES: i32 = 0;
/// The exit code of `rmq survives` if the cluster does not survive the failure.
const FAILS: i32 = 1;

/// Runs `rmq survives` with this value of `--without`. Asserts the exit code and the texts in stdout.
fn assert_report(input: &str, without: &str, code: i32, expected_texts: &[&str]) {
    let (actual_code, text) = run_survives(input, without);
    assert!(
        actual_code == code && expected_texts.iter().all(|part| text.contains(part)),
        "{actual_code}, expected {expected_texts:?}:\n{text}"
    );
}

/// Each letter is the node of one Pod: `abb` puts one Pod on `node-a` and two on `node-b`.
#[test]
fn a_node_failure_takes_down_the_pods_on_that_node() {
    let live = |[name_servers, controllers, brokers]: [&str; 3]| {
        append_list(MINIMAL_MANIFESTS, &[pod_items([name_servers, controllers, brokers])])
    };
    assert_report(&live(["abc", "abc", "abc"]), ANY_NODE, SURVIVES, &[&format!("one node fails: {RESUME_VERDICT}\n")]);
    assert_report(
        &live(["aaa", "abc", "abc"]),
        ANY_NODE,
        FAILS,
        &[&format!("one node fails: {OUTAGE_VERDICT}"), "failure of node-a."],
    );
    assert_report(
        &live(["aaa", "abc", "abc"]),
        "node-b",
        SURVIVES,
        &[&format!("{RESUME_VERDICT}\n"), "Treated as nodes: node-b."],
    );
    assert_report(&live(["abc", "abc", "abb"]), ANY_NODE, FAILS, &["1 of 3 brokers remain", "failure of node-b."]);
    // No node has both a broker and the quorum of the controllers.
    assert_report(&live(["abc", "dde", "abc"]), ANY_NODE, SURVIVES, &[RESUME_VERDICT]);
    assert_report(&live(["abc", "aae", "abc"]), ANY_NODE, FAILS, &["no quorum"]);
    assert_report(&live(["abc", "abc", "abc"]), "zone-1", SURVIVES, &["only if zone-1 is a single node"]);
}

/// The three strings place the name servers, controllers and brokers: `c` is a Pod on `node-c`, and `C` is unready.
#[test]
fn unready_pods_count_as_down() {
    let live = |nodes| append_list(MINIMAL_MANIFESTS, &[pod_items(nodes)]);
    assert_report(
        &live(["abc", "abc", "abC"]),
        ANY_NODE,
        FAILS,
        &[OUTAGE_VERDICT, "Not ready, so treated as down: rocketmq-broker-2."],
    );
    assert_report(&live(["abc", "abc", "abC"]), "node-c", SURVIVES, &["producers continue"]);
    assert_report(&live(["abc", "Abc", "abc"]), "node-b", FAILS, &["no quorum"]);
    assert_report(&live(["Abc", "abc", "abc"]), ANY_NODE, SURVIVES, &["was not measured"]);
    let unready_node = node_item('c', "z", "status: {conditions: [{type: Ready, status: Unknown}]}");
    assert_report(
        &append_list(MINIMAL_MANIFESTS, &[pod_items(["abc", "abc", "abc"]), unready_node]),
        "node-a",
        FAILS,
        &[OUTAGE_VERDICT],
    );
}

#[test]
fn stateful_set_status_is_used_if_its_pods_are_not_listed() {
    let header = "kind: StatefulSet\nmetadata:\n  name: rocketmq-broker\n";
    let with_status = |status| MINIMAL_MANIFESTS.replace(header, &format!("status: {status}\n{header}"));
    for without in [ANY_NODE, "rocketmq-broker-0", "rocketmq-broker-2"] {
        assert_report(
            &with_status("{replicas: 3, readyReplicas: 2}"),
            without,
            FAILS,
            &[OUTAGE_VERDICT, "status of rocketmq-broker"],
        );
    }
    assert_report(
        &with_status("{observedGeneration: 1, replicas: 3}"),
        "rocketmq-namesrv-0",
        FAILS,
        &["0 of 3 brokers"],
    );
    assert_report(&with_status("{replicas: 3, readyReplicas: 3}"), ANY_NODE, SURVIVES, &[RESUME_VERDICT]);
    // `kubectl create --dry-run` writes a status with zero replicas, which does not mean that Pods are down.
    assert_report(&with_status("{replicas: 0, availableReplicas: 0}"), ANY_NODE, SURVIVES, &[RESUME_VERDICT]);
    let missing = append_list(&with_status("{replicas: 2, readyReplicas: 2}"), &[pod_items(["abc", "abc", "ab"])]);
    assert_report(&missing, ANY_NODE, FAILS, &["Not ready, so treated as down: rocketmq-broker-2."]);
}

#[test]
fn node_objects_provide_zones_and_cordons() {
    let nodes = [
        node_item('a', "z1", "spec: {}"),
        node_item('b', "z1", "spec: {}"),
        node_item('c', "z2", "spec: {unschedulable: true}"),
    ];
    // Each of the three nodes runs one name server, one controller and one broker.
    let live = append_list(MINIMAL_MANIFESTS, &[pod_items(["abc", "abc", "abc"]), nodes.concat()]);
    assert_report(&live, "z1", FAILS, &[OUTAGE_VERDICT, "these nodes: node-a and node-b."]);
    assert_report(&live, "z2", SURVIVES, &[&format!("{RESUME_VERDICT}\n")]);
    assert_report(
        &live,
        "rocketmq-broker-2",
        SURVIVES,
        &["stay Pending until a node is uncordoned: rocketmq-broker-2."],
    );
    // A Pod can be rescheduled if its own node is not cordoned, or if a spare node exists.
    let (_, report) = run_survives(&live, "rocketmq-broker-0");
    assert!(!report.contains("stay Pending"));
    let (_, report) = run_survives(&(live + &node_item('d', "z3", "spec: {}")), "rocketmq-broker-2");
    assert!(!report.contains("stay Pending"));
}

#[test]
fn the_pods_of_a_deployment_are_found_without_their_replica_set() {
    let manifests = rmq(["render", "-q", "--set", "proxy.enabled=true,proxy.replicas=2"]).run().stdout;
    let proxy = |suffix, node| {
        pod_item(&format!("rocketmq-proxy-7d9f-{suffix}"), "ReplicaSet/rocketmq-proxy-7d9f", node, "True")
    };
    let live = |second_proxy_node| {
        append_list(
            &manifests,
            &[pod_items(["abc", "abc", "abc"]), proxy("x", "node-a"), proxy("y", second_proxy_node)],
        )
    };
    assert_report(&live("node-b"), ANY_NODE, SURVIVES, &[&format!("{RESUME_VERDICT}\n")]);
    assert_report(&live("node-a"), "node-a", FAILS, &["No proxy remains"]);
    assert_report(&live("node-b"), "rocketmq-proxy-7d9f-x", SURVIVES, &["producers continue", "Treated as Pods"]);
}
