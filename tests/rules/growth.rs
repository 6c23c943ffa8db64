//! Adding groups or replicas renames no object and changes no port.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use crate::call::render;
use rmq::values::Mode;

const NODE_PORT_VALUES: &str = "external: {type: nodePort, advertise: name}\nnodes:\n";

/// Renders a cluster of this size, and returns each object's `port_lines`, keyed by `Kind/name`.
fn render_ports(mode: Mode, is_external: bool, groups: u32, replicas: u32) -> BTreeMap<String, BTreeSet<String>> {
    let size = format!("groups: {groups}, replicas: {replicas}, groupPortStride: 40");
    let mut values = format!("mode: {}\nbroker: {{{size}}}\n", mode.as_str());
    if mode == Mode::Dledger {
        values.push_str("acl: {enabled: false}\n");
    }
    if is_external {
        values.push_str(NODE_PORT_VALUES);
        values.extend((0..replicas).map(|node| format!("- {{name: node{node}, address: 192.168.1.{}}}\n", node + 1)));
    }
    let outcome = render("values.yaml", &values, None, &[]);
    let objects = outcome.manifests.unwrap_or_else(|| panic!("{values}\n{:?}", outcome.diagnostics)).objects;
    let named = |object: &rmq::render::Rendered| {
        (format!("{}/{}", object.kind, object.name), port_lines(object.kind, &object.text))
    };
    // A Job is immutable, so its name changes with its list of brokers.
    objects.iter().filter(|object| object.kind != "Job").map(named).collect()
}

/// Returns the manifest lines that scaling must not change: group and mode labels, Service ports and container ports.
/// Probe ports are omitted. For a `ConfigMap`, each `listenPort` and `brokerIP1` line is prefixed with its file name.
fn port_lines(kind: &str, text: &str) -> BTreeSet<String> {
    let mut file = "";
    let mut lines = BTreeSet::new();
    for line in text.lines().map(|line| line.trim().trim_start_matches("- ")) {
        if line.ends_with(".conf: |") || line.ends_with(".conf: |-") {
            file = line;
        }
        let prefixes: &[&str] = match kind {
            "Service" => &["port: ", "targetPort: ", "nodePort: "],
            "ConfigMap" => &["listenPort=", "brokerIP1="],
            _ => &["containerPort: "],
        };
        if prefixes.iter().chain(&["rmq.dev/group: ", "rmq.dev/mode: "]).any(|prefix| line.starts_with(prefix)) {
            lines.insert(format!("{file}{line}"));
        }
    }
    lines
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn scaling_up_keeps_names_and_ports(
        mode in prop::sample::select(Mode::ALL),
        is_external: bool,
        (groups, added_groups) in (1..5_u32, 0..4_u32),
        (size_index, size_steps) in (0..3_usize, 0..3_usize),
    ) {
        let replica_counts = if mode == Mode::Standalone { [1; 5] } else { [3, 3, 5, 7, 9] };
        let (small, large) = (replica_counts[size_index], replica_counts[(size_index + size_steps).min(4)]);
        let before = render_ports(mode, is_external, groups, small);
        let after = render_ports(mode, is_external, groups + added_groups, large);
        for (object, ports) in before {
            let Some(grown) = after.get(&object) else { return Err(TestCaseError::fail(format!("{object} is gone"))) };
            let lost: Vec<_> = ports.difference(grown).collect();
            prop_assert!(lost.is_empty(), "{} lost {:?}", object, lost);
        }
    }
}
