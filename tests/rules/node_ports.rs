//! Clusters that claim the same ports on nodes, as manifests or as `RocketMQCluster` documents.

use rmq::output::manifest;

use crate::call::{read, render};
use crate::messages::lint_findings;

const NODES: &str =
    "nodes: [{name: n1, address: 192.0.2.1}, {name: n2, address: 192.0.2.2}, {name: n3, address: 192.0.2.3}]";

const NO_CLASHES: [&str; 0] = [];

/// Returns a `RocketMQCluster` whose ports start at `port_thousands` times 1000.
fn cluster_document(name: &str, exposure: &str, port_thousands: u16) -> String {
    let ports = format!(
        "broker: {{port: {port_thousands}011, persistence: {{type: local}}}}, namesrv: {{nodePort: {port_thousands}001}}"
    );
    let spec = format!("{{external: {{type: {exposure}}}, {NODES}, {ports}}}");
    format!(
        "---\napiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {{name: {name}, namespace: mq}}\nspec: {spec}\n"
    )
}

fn render_document(document: &str) -> String {
    manifest::yaml(&render("cluster.yaml", document, None, &[]).manifests.unwrap().objects)
}

/// Lints the files, and returns the severity and code of each node port clash (RMQ504) and host port clash (RMQ521).
fn port_clash_codes(files: &[&str]) -> Vec<String> {
    let files: Vec<_> = files.iter().map(|text| ("mq.yaml", *text)).collect();
    // Each line is `LINE SEVERITY[CODE] MESSAGE`.
    let labels = lint_findings(&files).into_iter().filter_map(|line| Some(line.split(' ').nth(1)?.to_owned()));
    labels.filter(|label| label.contains("RMQ504") || label.contains("RMQ521")).collect()
}

/// A node port clash (RMQ504) is an error within one file, and a warning between two files.
#[test]
fn two_clusters_with_the_same_node_ports_get_one_finding() {
    let [first, second] = ["a", "b"].map(|name| cluster_document(name, "nodePort", 30));
    let moved = cluster_document("b", "nodePort", 31);
    for input in [&first, &render_document(&first)] {
        for other in [&second, &render_document(&second)] {
            assert_eq!(port_clash_codes(&[&format!("{input}{other}")]), ["error[RMQ504]"]);
        }
        assert_eq!(port_clash_codes(&[input, &second]), ["warning[RMQ504]"]);
        assert_eq!(port_clash_codes(&[input, &render_document(&moved)]), NO_CLASHES);
    }
    assert_eq!(port_clash_codes(&[&first, &render_document(&first)]), NO_CLASHES, "a document and its own output");
}

#[test]
fn a_service_of_another_application_can_clash() {
    let service = |name: &str, port: u16| {
        format!(
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec: {{type: NodePort, ports: [{{port: 80, nodePort: {port}}}]}}\n"
        )
    };
    // This cluster uses node port 30911. A clash between two other applications is not reported.
    let cluster = read("tests/data/lint/healthy-outside.yaml");
    assert_eq!(port_clash_codes(&[&(cluster.clone() + &service("web", 30911))]), ["error[RMQ504]"]);
    assert_eq!(port_clash_codes(&[&(service("web", 30911) + "---\n" + &cluster)]), ["error[RMQ504]"]);
    assert_eq!(port_clash_codes(&[&(cluster + &service("web", 30500) + &service("shop", 30500))]), NO_CLASHES);
}

#[test]
fn the_host_network_clashes_only_on_shared_nodes() {
    let has_host_port_clash = |text: &[&str]| port_clash_codes(text).contains(&"warning[RMQ521]".to_owned());
    let [first, second] = ["a", "b"].map(|name| cluster_document(name, "hostNetwork", 30));
    assert!(has_host_port_clash(&[&first, &second]) && has_host_port_clash(&[&render_document(&first), &second]));
    assert!(
        has_host_port_clash(&[&first, &cluster_document("b", "nodePort", 30)]),
        "a node port is open on every node"
    );
    assert!(!has_host_port_clash(&[&first, &second.replace("{name: n", "{name: other")]));
    assert!(!has_host_port_clash(&[&first, &render_document(&first)]));
}

/// RMQ521 is a host port clash. The fixture pins its two brokers to `node-1` and `node-2`.
#[test]
fn host_ports_clash_between_clusters_and_on_one_node() {
    let pair = read("tests/data/lint/healthy-pair.yaml")
        .replace("        command:", "        ports: [{containerPort: 10911, hostPort: 10911}]\n        command:");
    assert_eq!(port_clash_codes(&[&pair]), NO_CLASHES);
    assert_eq!(port_clash_codes(&[&pair.replace("node-2", "node-1")]), ["warning[RMQ521]"]);
    let unpinned = pair.replace("nodeName: node-1", "").replace("nodeName: node-2", "");
    assert_eq!(port_clash_codes(&[&unpinned]), NO_CLASHES, "the scheduler spreads the replicas of one cluster");
    let cluster = |namespace: &str, pool: &str| {
        let text = unpinned.replace("metadata: {name:", &format!("metadata: {{namespace: {namespace}, name:"));
        text.replace("      containers:", &format!("      nodeSelector: {{pool: {pool}}}\n      containers:"))
    };
    assert_eq!(port_clash_codes(&[&cluster("a", "mq"), &cluster("b", "mq")]), ["warning[RMQ521]"]);
    assert_eq!(port_clash_codes(&[&cluster("a", "mq"), &cluster("b", "other")]), NO_CLASHES);
}
