//! Keys that other values make ineffective, and install notes that depend on the values.

use rmq::diagnostic::code;
use rmq::i18n::Language;
use rmq::render::install_notes::ApplyCommands;

use crate::call::render;

#[test]
fn ineffective_keys_are_reported() {
    let local = "nodes: [{name: a, address: 10.0.0.1}, {name: b}, {name: c}]\nbroker: {persistence: {type: local}}\n";
    for (values, expected) in [
        (local, &["nodes[0].address"][..]),
        ("nodes: [{name: a}]\nbroker: {antiAffinity: preferred}\n", &["nodes"]),
        (
            "acl: {enabled: false}\nconsole: {service: NodePort, auth: {existingSecret: users, open: true, plaintext: true}}\n",
            &["console.auth.open"],
        ),
        ("metrics: {exporter: {resources: {limits: {memory: 1Gi}}}}\n", &["metrics.exporter"]),
        ("external: {nodePortRange: 28000-32767}\n", &["external.nodePortRange"]),
    ] {
        let outcome = render("values.yaml", values, None, &[]);
        let ignored = outcome.diagnostics.iter().filter(|finding| finding.code == code::IGNORED_KEY);
        let paths: Vec<&str> = ignored.filter_map(|finding| finding.path.as_deref()).collect();
        assert_eq!(paths, expected, "{values}");
        // An ignored key must not also cause RMQ506 (`node-port-range-changed`).
        assert!(outcome.diagnostics.iter().all(|finding| finding.code.number != 506), "{values}");
    }
}

#[test]
fn install_notes_chown_the_store_directory_on_each_eligible_node() {
    let nodes = "nodes: [{name: a}, {name: b}, {name: c}]\n";
    for (kind, node) in [("local", "b"), ("hostPath", "every node")] {
        let values =
            format!("{nodes}broker: {{persistence: {{type: {kind}}}, groupOverrides: {{0: {{uid: 1000}}}}}}\n");
        let steps = render("values.yaml", &values, None, &[])
            .manifests
            .unwrap()
            .next_steps(&ApplyCommands::piped("rmq render …"), Language::English);
        // Override key 0 is the broker group. `rocketmq-broker-1` is its second Pod, on node b if volumes are local.
        let directory = "/var/lib/rocketmq/default/rocketmq-broker-1";
        let line = format!("{node}: mkdir -p {directory} && chown 1000:1000 {directory}");
        assert!(steps.contains(&line), "{kind}\n{steps}");
    }
}
