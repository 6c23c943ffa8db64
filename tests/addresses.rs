//! The addresses and ports of brokers and name servers, for each type of exposure.
//!
//! The expected values are written by hand. The actual ones are read from the rendered manifests.

use rmq::yaml::{Node, Value};
use support::render::{parse_object, render, render_valid};

const NODES: &str =
    "nodes:\n- {name: a, address: 10.0.0.1}\n- {name: b, address: 10.0.0.2}\n- {name: c, address: 10.0.0.3}\n";

/// A test case: input values, and the expected broker and name server addresses.
struct ExposureCase {
    values: &'static str,
    /// The Pod name, advertised host and main port of each broker.
    brokers: &'static [(&'static str, &'static str, i64)],
    /// Whether each broker has its own NodePort Service.
    has_node_ports: bool,
    /// Pod and node port of each name server that has a node port.
    name_servers: &'static [(&'static str, i64)],
    /// The `hostAliases` (node address, advertised name) of the broker Pods.
    host_aliases: &'static [(&'static str, &'static str)],
}

const IN_CLUSTER_CASE: ExposureCase = ExposureCase {
    values: "",
    brokers: &[
        ("rocketmq-broker-0", "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local", 10911),
        ("rocketmq-broker-1", "rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local", 10911),
        ("rocketmq-broker-2", "rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local", 10911),
    ],
    has_node_ports: false,
    name_servers: &[],
    host_aliases: &[],
};

const CUSTOM_PORT_AND_DOMAIN_CASE: ExposureCase = ExposureCase {
    values: "{broker: {port: 12000, groups: 2, replicas: 3}, dns: {clusterDomain: k8s.example}}",
    brokers: &[
        ("rocketmq-broker-0", "rocketmq-broker-0.rocketmq-broker-headless.default.svc.k8s.example", 12000),
        ("rocketmq-broker-1", "rocketmq-broker-1.rocketmq-broker-headless.default.svc.k8s.example", 12000),
        ("rocketmq-broker-2", "rocketmq-broker-2.rocketmq-broker-headless.default.svc.k8s.example", 12000),
        ("rocketmq-broker-g1-0", "rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.k8s.example", 12000),
        ("rocketmq-broker-g1-1", "rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.k8s.example", 12000),
        ("rocketmq-broker-g1-2", "rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.k8s.example", 12000),
    ],
    ..IN_CLUSTER_CASE
};

/// A case with default node ports. Broker `i` advertises the address of node `i`, and the port `30011 + 4 * i`.
const ADVERTISE_ADDRESS_CASE: ExposureCase = ExposureCase {
    values: "external: {type: nodePort}\n",
    brokers: &[
        ("rocketmq-broker-0", "10.0.0.1", 30011),
        ("rocketmq-broker-1", "10.0.0.2", 30015),
        ("rocketmq-broker-2", "10.0.0.3", 30019),
    ],
    has_node_ports: true,
    name_servers: &[("rocketmq-namesrv-0", 30001), ("rocketmq-namesrv-1", 30002), ("rocketmq-namesrv-2", 30003)],
    host_aliases: &[],
};

/// A case with two broker groups. Ports grow by `portStep` within a group, and by `groupPortStride` between groups.
const TWO_GROUPS_CASE: ExposureCase = ExposureCase {
    values: "{external: {type: nodePort, advertise: address}, namesrv: {replicas: 1, nodePort: 30300}, \
             broker: {groups: 2, port: 30100, portStep: 5, groupPortStride: 50}}",
    brokers: &[
        ("rocketmq-broker-0", "10.0.0.1", 30100),
        ("rocketmq-broker-1", "10.0.0.2", 30105),
        ("rocketmq-broker-2", "10.0.0.3", 30110),
        ("rocketmq-broker-g1-0", "10.0.0.1", 30150),
        ("rocketmq-broker-g1-1", "10.0.0.2", 30155),
        ("rocketmq-broker-g1-2", "10.0.0.3", 30160),
    ],
    name_servers: &[("rocketmq-namesrv-0", 30300)],
    ..ADVERTISE_ADDRESS_CASE
};

/// A case with the smallest valid `portStep`, 3. Each broker also needs its VIP port, two below its main port.
const MIN_PORT_STEP_CASE: ExposureCase = ExposureCase {
    values: "{external: {type: nodePort}, namesrv: {replicas: 1, nodePort: 30030}, \
             broker: {groups: 2, port: 30002, portStep: 3, groupPortStride: 9}}",
    brokers: &[
        ("rocketmq-broker-0", "10.0.0.1", 30002),
        ("rocketmq-broker-1", "10.0.0.2", 30005),
        ("rocketmq-broker-2", "10.0.0.3", 30008),
        ("rocketmq-broker-g1-0", "10.0.0.1", 30011),
        ("rocketmq-broker-g1-1", "10.0.0.2", 30014),
        ("rocketmq-broker-g1-2", "10.0.0.3", 30017),
    ],
    name_servers: &[("rocketmq-namesrv-0", 30030)],
    ..ADVERTISE_ADDRESS_CASE
};

const ADVERTISE_NAME_CASE: ExposureCase = ExposureCase {
    values: "external: {type: nodePort, advertise: name}\n",
    brokers: &[
        ("rocketmq-broker-0", "rocketmq-broker-0", 30011),
        ("rocketmq-broker-1", "rocketmq-broker-1", 30015),
        ("rocketmq-broker-2", "rocketmq-broker-2", 30019),
    ],
    ..ADVERTISE_ADDRESS_CASE
};

const ADVERTISE_DOMAIN_CASE: ExposureCase = ExposureCase {
    values: "external: {type: nodePort, advertise: name, domain: mq.example}\n",
    brokers: &[
        ("rocketmq-broker-0", "rocketmq-broker-0.mq.example", 30011),
        ("rocketmq-broker-1", "rocketmq-broker-1.mq.example", 30015),
        ("rocketmq-broker-2", "rocketmq-broker-2.mq.example", 30019),
    ],
    host_aliases: &[
        ("10.0.0.1", "rocketmq-broker-0.mq.example"),
        ("10.0.0.2", "rocketmq-broker-1.mq.example"),
        ("10.0.0.3", "rocketmq-broker-2.mq.example"),
    ],
    ..ADVERTISE_ADDRESS_CASE
};

#[test]
fn in_cluster_clients_reach_brokers_by_fqdn() {
    for case in [IN_CLUSTER_CASE, CUSTOM_PORT_AND_DOMAIN_CASE] {
        check_exposure(&case, &Objects::render_from(case.values));
    }
}

#[test]
fn exposed_brokers_have_equal_container_service_and_node_ports() {
    for case in [ADVERTISE_ADDRESS_CASE, ADVERTISE_NAME_CASE, ADVERTISE_DOMAIN_CASE] {
        check_exposure(&case, &Objects::render_from(&format!("{NODES}{}", case.values)));
    }
    // The values of these cases are flow mappings, so `nodes` is inserted after the opening brace.
    let nodes = "[{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
    for case in [TWO_GROUPS_CASE, MIN_PORT_STEP_CASE] {
        let values_with_nodes = case.values.replacen('{', &format!("{{nodes: {nodes}, "), 1);
        check_exposure(&case, &Objects::render_from(&values_with_nodes));
    }
}

#[test]
fn unreachable_address_settings_are_rejected() {
    // The numbers are finding codes: 310 is `too-few-nodes`, 502 `advertise-mismatch`, 503 `node-port-out-of-range` and
    // 504 `port-clash`.
    for (values, expected_code) in [
        ("external: {type: none, advertise: address}\n", 502),
        ("external: {type: none, advertise: name}\n", 502),
        ("external: {type: nodePort, advertise: service}\n", 502),
        ("external: {type: nodePort}\nbroker: {replicas: 5}\n", 310),
        ("external: {type: nodePort, advertise: name}\nbroker: {replicas: 5}\n", 310),
        ("external: {type: nodePort}\nbroker: {port: 29000}\n", 503),
        ("external: {type: nodePort}\nbroker: {port: 30001}\n", 504),
        ("external: {type: nodePort}\nbroker: {port: 30001}\nnamesrv: {nodePort: 30100}\n", 503),
        ("external: {type: nodePort}\nnamesrv: {nodePort: 30007}\n", 504),
        ("external: {type: nodePort}\nbroker: {portStep: 1}\n", 504),
        ("external: {type: nodePort}\nbroker: {portStep: 2}\n", 504),
    ] {
        let report = render(&format!("{NODES}{values}"));
        assert!(report.value.is_none(), "{values}");
        let codes: Vec<u16> = report.diagnostics.iter().map(|diagnostic| diagnostic.code.number).collect();
        assert!(codes.contains(&expected_code), "{values}: {codes:?}");
    }
}

/// The rendered objects, parsed.
struct Objects(Vec<Node>);

impl Objects {
    fn render_from(values: &str) -> Self {
        Self(render_valid(values).objects.iter().map(|object| parse_object(&object.text)).collect())
    }

    fn of_kind(&self, kind: &str) -> impl Iterator<Item = &Node> {
        self.0.iter().filter(move |object| str_at(object, "kind") == kind)
    }

    fn find_object(&self, kind: &str, name: &str) -> &Node {
        let object = self.of_kind(kind).find(|object| str_at(object, "metadata.name") == name);
        object.unwrap_or_else(|| panic!("no {kind} {name}"))
    }

    /// Counts the broker and name server Services that set `spec.type`. Only the NodePort Services set it.
    fn node_port_service_count(&self) -> usize {
        let component = |service: &&Node| str_at(service, "metadata.labels.app.kubernetes.io/component").to_owned();
        let is_server = |service: &&Node| ["broker", "namesrv"].contains(&component(service).as_str());
        self.of_kind("Service").filter(is_server).filter(|service| node_at(service, "spec.type").is_some()).count()
    }
}

/// Checks the addresses of every broker and name server in `case`, and that no extra Services or config files exist.
fn check_exposure(case: &ExposureCase, objects: &Objects) {
    for broker in case.brokers {
        check_broker(case, objects, *broker);
    }
    let name_server_port = 9876;
    for (pod, node_port) in case.name_servers {
        check_service(objects.find_object("Service", pod), pod, &[[name_server_port, *node_port]]);
    }
    let expected_services = case.name_servers.len() + if case.has_node_ports { case.brokers.len() } else { 0 };
    assert_eq!(objects.node_port_service_count(), expected_services, "{}", case.values);
    let files =
        objects.of_kind("ConfigMap").filter(|it| it.get("data").is_some()).flat_map(|it| entries_at(it, "data"));
    assert_eq!(files.filter(|(file, _)| file.contains("-broker-")).count(), case.brokers.len(), "{}", case.values);
}

/// Checks that a broker's config file, container ports and Service agree on its advertised host and port.
fn check_broker(case: &ExposureCase, objects: &Objects, (pod, host, port): (&str, &str, i64)) {
    let (group, _ordinal) = pod.rsplit_once('-').unwrap();
    let config = objects.find_object("ConfigMap", &format!("{group}-config-controller-v2-acl"));
    let (_, file) = entries_at(config, "data").into_iter().find(|(name, _)| *name == format!("{pod}.conf")).unwrap();
    let setting = |key: &str| file.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
    assert_eq!(setting("brokerIP1"), Some(host), "{pod}: {}", case.values);
    assert_eq!(setting("listenPort"), Some(port.to_string().as_str()), "{pod}: {}", case.values);
    let headless_host = format!("{pod}.{group}-headless.default.svc.");
    assert!(setting("brokerIP2").is_some_and(|host| host.starts_with(&headless_host)), "{pod}: {}", case.values);
    assert!(setting("namesrvAddr").is_some_and(|list| list.contains("-0.rocketmq-namesrv-headless.default.svc.")));

    let pod_spec = node_at(objects.find_object("StatefulSet", group), "spec.template.spec").unwrap();
    let container_ports = items_at(&items_at(pod_spec, "containers")[0], "ports");
    // RocketMQ also listens on the VIP port, two below the main port.
    let vip_port = port - 2;
    for expected_port in [port, vip_port] {
        let is_declared = container_ports.iter().any(|entry| int_at(entry, "containerPort") == expected_port);
        assert!(is_declared, "{pod}: {}", case.values);
    }
    check_host_aliases(case, pod_spec);
    if case.has_node_ports {
        // Each node port has the same number as its container port.
        check_service(objects.find_object("Service", pod), pod, &[[port, port], [vip_port, vip_port]]);
        return;
    }
    let headless = objects.find_object("Service", &format!("{group}-headless"));
    let entry = items_at(headless, "spec.ports").iter().find(|entry| int_at(entry, "port") == port);
    assert_eq!(entry.map(|entry| int_at(entry, "targetPort")), Some(port), "{pod}: {}", case.values);
}

fn check_host_aliases(case: &ExposureCase, pod_spec: &Node) {
    let aliases = pod_spec.get("hostAliases").and_then(Node::as_sequence).unwrap_or_default();
    let actual: Vec<(&str, &str)> =
        aliases.iter().map(|alias| (str_at(alias, "ip"), items_at(alias, "hostnames")[0].as_str().unwrap())).collect();
    assert_eq!(actual, case.host_aliases, "{}", case.values);
}

#[test]
fn host_aliases_list_only_needed_names_grouped_by_address() {
    let values =
        format!("{NODES}external: {{type: nodePort, advertise: name, domain: mq.example}}\nbroker: {{groups: 2}}\n");
    let objects = Objects::render_from(&values);
    // Returns the number of `hostAliases` entries, and the host names of the first entry.
    let alias_summary = |kind, name| {
        let aliases = items_at(objects.find_object(kind, name), "spec.template.spec.hostAliases");
        let names =
            |alias: &Node| items_at(alias, "hostnames").iter().filter_map(Node::as_str).collect::<Vec<_>>().join(" ");
        (aliases.len(), aliases.first().map_or_default(names))
    };
    let (group_0, group_1) = ("rocketmq-broker-0.mq.example", "rocketmq-broker-g1-0.mq.example");
    // There is one entry for each of the three nodes. A broker needs only its own group's names; the toolbox needs all.
    assert_eq!(alias_summary("StatefulSet", "rocketmq-broker"), (3, group_0.to_owned()));
    assert_eq!(alias_summary("StatefulSet", "rocketmq-broker-g1"), (3, group_1.to_owned()));
    assert_eq!(alias_summary("Deployment", "rocketmq-toolbox"), (3, format!("{group_0} {group_1}")));
    assert_eq!(alias_summary("StatefulSet", "rocketmq-namesrv"), (0, String::new()));
}

#[test]
fn external_access_rejects_a_node_without_an_address() {
    let values = "nodes: [{name: a}, {name: b, address: 10.0.0.2}, {name: c}]\nexternal: {type: nodePort}\n";
    let report = render(values);
    assert!(report.value.is_none());
    let messages: Vec<&str> = report.diagnostics.iter().map(|diagnostic| diagnostic.message.as_str()).collect();
    assert!(messages.contains(&"node `a` has no address for external clients"), "{messages:?}");
    // Nodes `a` and `c` are both reported.
    assert_eq!(messages.iter().filter(|message| message.contains("no address")).count(), 2);
}

/// Checks that a NodePort Service selects one Pod and has exactly these `[port, nodePort]` pairs.
fn check_service(service: &Node, pod: &str, expected: &[[i64; 2]]) {
    assert_eq!(str_at(service, "spec.type"), "NodePort");
    let selector = entries_at(service, "spec.selector");
    assert!(selector.contains(&("statefulset.kubernetes.io/pod-name", pod)), "{selector:?}");
    let ports = items_at(service, "spec.ports");
    let actual: Vec<_> =
        ports.iter().map(|port| ["port", "targetPort", "nodePort"].map(|name| int_at(port, name))).collect();
    let expected: Vec<_> = expected.iter().map(|[port, node_port]| [*port, *port, *node_port]).collect();
    assert_eq!(actual, expected, "{pod}");
}

/// Returns the node at a dotted path. The last key may contain dots.
fn node_at<'a>(node: &'a Node, path: &str) -> Option<&'a Node> {
    if let Some(child) = node.get(path) {
        return Some(child);
    }
    let (first_key, rest) = path.split_once('.')?;
    node_at(node.get(first_key)?, rest)
}

fn str_at<'a>(node: &'a Node, path: &str) -> &'a str {
    node_at(node, path).and_then(Node::as_str).unwrap_or_default()
}

fn int_at(node: &Node, path: &str) -> i64 {
    match node_at(node, path).map(|node| &node.value) {
        Some(Value::Int(number)) => *number,
        other => panic!("{path} is {other:?}"),
    }
}

fn items_at<'a>(node: &'a Node, path: &str) -> &'a [Node] {
    node_at(node, path).and_then(Node::as_sequence).unwrap_or_default()
}

/// Returns the (key, value) pairs of the mapping at a dotted path.
fn entries_at<'a>(node: &'a Node, path: &str) -> Vec<(&'a str, &'a str)> {
    let mapping = node_at(node, path).and_then(Node::as_mapping).unwrap_or_else(|| panic!("no mapping at {path}"));
    mapping.into_iter().map(|entry| (entry.key.as_str(), entry.value.as_str().unwrap_or_default())).collect()
}
