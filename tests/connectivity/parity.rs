//! Property: the connectivity analysis gives the same result for values and for their manifests, patches included.
//!
//! Manifests omit some node and load balancer addresses, so the comparison has two tolerances. A placeholder matches
//! any address. For a name server's node port, any node's address matches, because the port is open on every node.

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use rmq::clients::addresses::addresses;
use rmq::clients::connectivity::Connectivity;
use rmq::clients::{code, hosts};
use rmq::cluster::Role;
use rmq::pipeline;
use serde_yaml::Value;

use crate::{CLIENT_LOCATIONS, analyze_connectivity, run_pipeline, verdict_summary};

/// Overrides that are merged into the values of an example.
const VALUES_OVERRIDES: &[&str] = &[
    "mode: replicated",
    "{mode: standalone, broker: {groups: 2}}",
    "{mode: dledger, version: 4.9.7, acl: {enabled: false}}",
    "controller: {placement: namesrv}",
    "{clusterName: shop, dns: {clusterDomain: k8s.example}}",
    "networkPolicy: {enabled: true}",
    "namesrv: {port: 9000}",
    "broker: {groups: 2}",
    "broker: {jvm: {options: [-Dtls.server.mode=enforcing]}}",
    "proxy: {enabled: true}",
    "proxy: {enabled: true, service: LoadBalancer}",
    "proxy: {enabled: true, service: NodePort, address: mq.example.com}",
    "acl: {enabled: true, adminSecret: admin}",
    "tls: {enabled: true, issuer: ca, mode: offered}",
    "toolbox: {enabled: false}",
    // Use 5.5.0: RocketMQ 4.9 has no message types, so its manifests would not show `fifo`.
    "{version: 5.5.0, topics: [{name: steps, type: fifo}, {name: events}]}",
    "external: {type: loadBalancer}",
    "external: {type: loadBalancer, domain: mq.example.com}",
    "external: {type: loadBalancer, loadBalancer: {addresses: {rocketmq-broker-0: 10.1.0.1, rocketmq-broker-1: 10.1.0.2, rocketmq-broker-2: 10.1.0.3}}}",
    "external: {loadBalancer: {sourceRanges: [203.0.113.0/24], trafficPolicy: Local}}",
    "external: {advertise: name}",
    "external: {advertise: name, domain: mq.example.com}",
];

/// Each case is (patch, name of the example to patch, expected verdicts).
///
/// The patch omits its leading `target: `, so it reads `TARGET, merge: FIELDS`. The three verdicts are for clients in
/// the same namespace, in other namespaces and outside Kubernetes.
const PATCH_CASES: &[(&str, &str, &str)] = &[
    ("{kind: Service, name: rocketmq-namesrv-headless}, merge: {spec: {selector: {a: b}}}", "minimal", "no no no"),
    ("{kind: Service, name: rocketmq-broker-headless}, merge: {spec: {selector: {a: b}}}", "minimal", "no no no"),
    ("{kind: Service, name: rocketmq-controller-headless}, merge: {spec: {selector: {a: b}}}", "minimal", "may may no"),
    (
        "{kind: StatefulSet, name: rocketmq-broker}, merge: {spec: {template: {spec: {dnsPolicy: null}}}}",
        "host-network",
        "may may may",
    ),
    ("{kind: StatefulSet, name: rocketmq-broker}, merge: {spec: {replicas: 0}}", "minimal", "no no no"),
    ("{kind: StatefulSet, name: rocketmq-namesrv}, merge: {spec: {replicas: 2}}", "by-address", "yes yes yes"),
    ("{kind: NetworkPolicy, name: rocketmq-broker}, merge: {spec: {ingress: null}}", "accounts", "no no no"),
    ("{kind: NetworkPolicy, name: rocketmq-proxy}, merge: {spec: {ingress: null}}", "accounts", "yes yes no"),
    ("{kind: NetworkPolicy, name: rocketmq-controller}, merge: {spec: {ingress: null}}", "accounts", "no no no"),
    ("{kind: Service, name: rocketmq-proxy}, merge: {spec: {type: ClusterIP}}", "proxies", "yes yes no"),
    ("{kind: Service, name: rocketmq-proxy}, merge: {spec: {externalTrafficPolicy: Local}}", "proxies", "yes yes may"),
    ("{kind: Service, name: rocketmq-broker-1}, merge: {spec: {type: ClusterIP}}", "by-address", "may may no"),
    ("{kind: Service, name: rocketmq-namesrv-0}, merge: {spec: {type: ClusterIP}}", "by-address", "yes yes yes"),
    (
        "{kind: Service, name: rocketmq-namesrv-0}, merge: {spec: {ports: [{port: 9876, nodePort: 31000}]}}",
        "by-address",
        "yes yes yes",
    ),
    (
        "{kind: Service, name: rocketmq-namesrv}, merge: {spec: {loadBalancerSourceRanges: [10.0.0.0/8]}}",
        "load-balancers",
        "yes yes yes",
    ),
];

pub(crate) fn read_example(name: &str) -> String {
    std::fs::read_to_string(format!("{}/examples/{name}.yaml", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn read_examples() -> Vec<String> {
    let mut examples: Vec<String> =
        casebook::example_files().unwrap().iter().map(|file| std::fs::read_to_string(file).unwrap()).collect();
    examples.sort();
    examples
}

/// Renders values as multi-document YAML. Returns `None` if rendering fails.
pub(crate) fn render(values: &str) -> Option<String> {
    let manifests =
        run_pipeline(values, |sources, inputs, release| pipeline::render(sources, inputs, release, &[])).value?;
    Some(manifests.objects.iter().map(|object| object.text.as_str()).collect::<Vec<_>>().join("---\n"))
}

fn deep_merge(base: &mut Value, overlay: Value) {
    match (base, overlay) {
        (Value::Mapping(base), Value::Mapping(overlay)) => {
            overlay.into_iter().for_each(|(key, value)| deep_merge(base.entry(key).or_insert(Value::Null), value));
        }
        (base, overlay) => *base = overlay,
    }
}

fn apply_overrides(values: &str, overrides: &[&str]) -> String {
    let mut values = serde_yaml::from_str(values).unwrap();
    for overlay in overrides {
        deep_merge(&mut values, serde_yaml::from_str(overlay).unwrap());
    }
    serde_yaml::to_string(&values).unwrap()
}

/// Returns values with one patch. `patch` is the flow-style YAML that follows the patch's `target:` key.
fn values_with_patch(patch: &str) -> String {
    format!("patches: [{{target: {patch}}}]")
}

/// Returns whether the cluster has a broker Pod. Manifests without brokers do not show how brokers would be exposed, so
/// a client program can then be generated only from the values.
fn has_brokers(connectivity: &Connectivity) -> bool {
    connectivity.access.endpoints.iter().any(|endpoint| endpoint.role == Role::Broker)
}

/// Returns the results that must be equal for values and manifests, one per line. Explanations are omitted:
/// they differ, because an explanation for a values file names that file's fields.
fn comparable_results(connectivity: &Connectivity) -> Vec<String> {
    let access = &connectivity.access;
    let mut lines = vec![verdict_summary(connectivity)];
    lines.push(format!("{:?}", (&access.release, &access.cluster_name, &access.cluster_domain)));
    lines.push(format!("{:?}", (access.has_accounts, access.tls, access.has_toolbox)));
    lines.extend(addresses(access).into_iter().map(|address| address.inside));
    for position in CLIENT_LOCATIONS {
        let reach = connectivity.answer(position).reach;
        lines.push(format!("{position:?} {:?} {}", reach.verdict, reach.is_unsure));
        lines.extend(reach.name_servers);
        lines.extend(reach.connections.iter().chain(&reach.grpc).map(|route| format!("{}:{}", route.host, route.port)));
        if !has_brokers(connectivity) {
            continue;
        }
        for name in ["java", "go", "python"] {
            let language = code::language(name).unwrap();
            let files = code::program(connectivity, language, position).value;
            lines.push(format!("{} {}", language.word, files.is_some()));
        }
    }
    lines
}

/// Asserts that values and their manifests get the same connectivity result.
/// Returns whether the values render. If they do not, nothing is compared.
fn assert_parity_if_renders(values: &str) -> bool {
    let Some(manifests) = render(values) else { return false };
    let (from_values, from_manifests) = (analyze_connectivity(values), analyze_connectivity(&manifests));
    let (expected, actual) = (comparable_results(&from_values), comparable_results(&from_manifests));
    for (expected, actual) in expected.iter().zip(&actual) {
        let has_same_port = expected.rsplit(':').next() == actual.rsplit(':').next();
        let differs_only_in_host = has_same_port && host_may_differ(actual, &from_values);
        assert!(expected == actual || differs_only_in_host, "{values}\nvalues:    {expected}\nmanifests: {actual}");
    }
    assert_eq!(expected.len(), actual.len(), "{values}");
    // Generated clients embed external addresses even for a blocked route. Compare them only if the addresses match.
    if has_brokers(&from_values)
        && expected == actual
        && external_node_addresses(&from_values) == external_node_addresses(&from_manifests)
    {
        assert_same_client_files(&from_values, &from_manifests, values);
    }
    true
}

/// Returns true if `address`, a `HOST:PORT` derived from manifests, may have another host than the values specify.
fn host_may_differ(address: &str, from_values: &Connectivity) -> bool {
    // Manifests omit some node and load balancer addresses, so the host is a placeholder.
    if address.starts_with("NODE:") || address.starts_with("LOAD-BALANCER:") {
        return true;
    }
    // A node port is open on every node, so the two results may name different nodes for a name server.
    let access = &from_values.access;
    let name_servers = access.endpoints.iter().filter(|endpoint| endpoint.role == Role::NameServer);
    let mut ports = name_servers.filter_map(|endpoint| endpoint.outside.as_ref()).map(|outside| outside.port);
    ports.any(|port| access.nodes.iter().any(|node| address == format!("{}:{port}", *node.address)))
}

/// Returns the node addresses at which external clients reach all components except RocketMQ Dashboard.
fn external_node_addresses(connectivity: &Connectivity) -> Vec<String> {
    let endpoints = addresses(&connectivity.access).into_iter().filter(|address| address.component != "console");
    endpoints.filter_map(|endpoint| endpoint.node).map(|node| node.address).collect()
}

/// Asserts that both results generate the same Java clients, and the same hosts file if the manifests yield one.
fn assert_same_client_files(from_values: &Connectivity, from_manifests: &Connectivity, values: &str) {
    for position in CLIENT_LOCATIONS {
        let java = code::language("java").unwrap();
        let java_client = |side: &Connectivity| {
            // Only values tell `program` the test topic and consumer group of an ACL user.
            if from_values.access.has_accounts {
                return code::files(&side.access, java, position).ok();
            }
            code::program(side, java, position).value
        };
        assert_eq!(java_client(from_values), java_client(from_manifests), "{values}");
    }
    let hosts_lines = |side: &Connectivity| hosts::lines(&side.access, hosts::Os::Linux, hosts::Form::Lines).ok();
    if let Some(lines) = hosts_lines(from_manifests) {
        assert_eq!(Some(lines), hosts_lines(from_values), "{values}");
    }
}

#[test]
fn examples_are_reachable_and_agree_with_their_manifests() {
    for example in read_examples() {
        for values in [example.clone(), apply_overrides(&example, &["networkPolicy: {enabled: true}"])] {
            assert!(assert_parity_if_renders(&values), "{values}");
            let verdicts = verdict_summary(&analyze_connectivity(&values));
            if example.contains("  clients:") {
                assert_eq!(verdicts, "no only no", "{values}");
            } else if example.contains("sourceRanges:") {
                assert_eq!(verdicts, "may may only", "{values}");
            } else {
                assert!(verdicts.starts_with("yes") && !verdicts.contains("may"), "{verdicts}\n{values}");
            }
        }
    }
}

#[test]
fn values_and_manifests_agree_for_each_override() {
    for overlay in support::sweep::sample(VALUES_OVERRIDES) {
        let mut renders_in_any_example = false;
        for example in ["minimal", "by-address"] {
            renders_in_any_example |= assert_parity_if_renders(&apply_overrides(&read_example(example), &[overlay]));
        }
        // `sourceRanges` is exempt: it applies only to load balancers, which neither example has.
        assert!(renders_in_any_example || overlay.contains("sourceRanges"), "{overlay} never renders");
    }
}

/// Before 5.1.1, RocketMQ ignores `haListenPort` and replicates on the port after the master's.
#[test]
fn network_policies_allow_the_replication_port_of_each_version() {
    for (example, settings, expected) in [
        ("minimal", "mode: replicated, version: 5.0.0", "yes yes no"),
        ("by-address", "mode: replicated, version: 4.9.7", "yes yes yes"),
        ("by-address", "mode: replicated, version: 5.1.0", "yes yes yes"),
        ("by-address", "mode: controller, version: 5.1.0", "yes yes yes"),
        ("by-address", "mode: controller, version: 5.1.1", "yes yes yes"),
    ] {
        let overlay = format!(
            "{{{settings}, acl: {{enabled: false}}, broker: {{port: 30111}}, networkPolicy: {{enabled: true}}}}"
        );
        let values = apply_overrides(&read_example(example), &[&overlay]);
        assert!(assert_parity_if_renders(&values), "{values}");
        assert_eq!(verdict_summary(&analyze_connectivity(&values)), expected, "{values}");
    }
}

/// With this step, a broker replicates on the number of the next broker's VIP port.
#[test]
fn the_smallest_port_step_opens_no_replication_port_to_clients() {
    for mode in ["replicated", "controller"] {
        let overlay = format!("{{mode: {mode}, version: 5.1.0, acl: {{enabled: false}}, broker: {{portStep: 3}}}}");
        let values = apply_overrides(&read_example("by-address"), &[&overlay, "networkPolicy: {enabled: true}"]);
        assert!(assert_parity_if_renders(&values), "{values}");
        assert_eq!(verdict_summary(&analyze_connectivity(&values)), "yes yes yes", "{values}");
        let manifests = render(&values).unwrap();
        for (ordinal, main_port) in [30011, 30014, 30017].into_iter().enumerate() {
            let open = ports_open_to_everyone(&manifests, &format!("rocketmq-broker-{ordinal}"));
            assert!(open.contains(&main_port) && open.contains(&(main_port - 2)), "{mode} {ordinal}: {open:?}");
            assert!(!open.contains(&(main_port + 1)), "{mode} {ordinal}: {open:?}");
        }
    }
}

fn ports_open_to_everyone(manifests: &str, broker_pod: &str) -> Vec<u64> {
    let mut ports = Vec::new();
    for document in manifests.split("\n---\n") {
        let object: Value = serde_yaml::from_str(document).unwrap();
        let labels = &object["spec"]["podSelector"]["matchLabels"];
        let selects_pod = labels["statefulset.kubernetes.io/pod-name"].as_str().is_none_or(|name| name == broker_pod);
        if labels["app.kubernetes.io/component"] == "broker" && selects_pod {
            let rules = object["spec"]["ingress"].as_sequence().unwrap().iter().filter(|rule| rule["from"].is_null());
            ports.extend(rules.map(|rule| rule["ports"][0]["port"].as_u64().unwrap()));
        }
    }
    ports
}

#[test]
fn patches_change_the_verdict_for_values() {
    for (patch, name, expected) in PATCH_CASES {
        let unrestricted = read_example(name).replace("sourceRanges:", "# sourceRanges:");
        let values = apply_overrides(&unrestricted, &[&values_with_patch(patch)]);
        assert!(assert_parity_if_renders(&values), "{patch} does not render");
        assert_eq!(verdict_summary(&analyze_connectivity(&values)), *expected, "{patch}");
    }
}

#[test]
fn external_clients_get_a_patched_node_port() {
    let patch = "{kind: Service, name: rocketmq-namesrv-0}, merge: {spec: {ports: [{port: 9876, nodePort: 31000}]}}";
    let values = apply_overrides(&read_example("by-address"), &[&values_with_patch(patch)]);
    let [.., outside] = CLIENT_LOCATIONS;
    let answer = analyze_connectivity(&values).answer(outside);
    assert_eq!(answer.reach.name_servers, ["192.168.1.176:31000", "192.168.1.177:30002", "192.168.1.178:30003"]);
}

#[test]
fn values_and_manifests_agree_for_load_balancers_without_brokers() {
    let no_brokers = values_with_patch("{kind: StatefulSet, name: rocketmq-broker}, merge: {spec: {replicas: 0}}");
    for overlay in VALUES_OVERRIDES.iter().filter(|overlay| overlay.contains("type: loadBalancer")) {
        let values = apply_overrides(&read_example("host-network"), &[overlay, &no_brokers]);
        assert!(assert_parity_if_renders(&values), "{overlay}");
    }
}

#[test]
fn values_that_do_not_render_get_an_uncertain_verdict() {
    // The patch matches no object, so rendering fails. In-cluster clients `may` connect; external clients cannot.
    let values = values_with_patch("{kind: Service, name: missing}, merge: {spec: {type: NodePort}}");
    assert!(!run_pipeline(&values, pipeline::connectivity).diagnostics.has_errors());
    assert_eq!(verdict_summary(&analyze_connectivity(&values)), "may may no");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: if support::sweep::is_exhaustive() { 48 } else { 8 }, failure_persistence: None, max_shrink_iters: 20, ..ProptestConfig::default() })]

    #[test]
    fn values_and_manifests_agree_for_random_combinations(
        example in select(read_examples()),
        overrides in subsequence(VALUES_OVERRIDES, 0..4),
        patched in proptest::option::of(select(PATCH_CASES)),
    ) {
        let patch = patched.map(|(text, ..)| values_with_patch(text));
        let mut overlays: Vec<&str> = overrides;
        overlays.extend(patch.as_deref());
        assert_parity_if_renders(&apply_overrides(&example, &overlays));
    }
}
