//! Tests which connections between components NetworkPolicies deny.

use super::*;
use crate::diagnostic::source::Sources;
use crate::discovery::Finder;
use crate::k8s::documents;

const CLUSTER_MANIFESTS: &str = include_str!("../../tests/connectivity/cluster.yaml");

/// Returns each denied connection as `FROM>TO:PORT`, with `?` if it is uncertain.
/// Also asserts that the manifests yield a result for each of the four client locations.
fn format_blocked_connections(text: &str) -> Vec<String> {
    let mut sources = Sources::new();
    let file = sources.add("input.yaml", text);
    let (mut finder, mut documents) = (Finder::default(), Vec::new());
    for document in documents::split(file, text).unwrap() {
        let tree = document.read().unwrap();
        finder.add_document(documents.len(), &document, &tree);
        documents.push(tree);
    }
    let inventory = finder.finish(&mut |number| documents.get(number).cloned());
    assert_eq!(reachability_by_position(&inventory, &documents).map(|all| all.len()), Some(4));
    let line = |connection: BlockedConnection| {
        let mark = if connection.is_certain { "" } else { "?" };
        format!("{}>{}:{}{mark}", connection.from_role.label(), connection.to_role.label(), connection.port)
    };
    blocked_connections(&inventory, &documents).into_iter().map(line).collect()
}

/// Appends a NetworkPolicy with this `spec` to the manifests of a cluster.
fn with_policy(cluster: &str, spec: &str) -> String {
    format!(
        "{cluster}---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: p}}\nspec: {spec}\n"
    )
}

#[test]
fn reports_denied_name_server_replication_and_dns_connections() {
    // Each case has a NetworkPolicy `spec`, and the connections that it denies as `FROM>TO:PORT` (`?` if uncertain).
    // Port 9876 is the name server, 10912 is replication, 10909 is the broker's VIP channel, and 53 is DNS.
    let dns = "{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}";
    for (spec, expected) in [
        ("{}", "broker>namesrv:9876 broker>broker:10912 broker>broker:10909"),
        ("{ingress: [{from: [{podSelector: {matchLabels: {app: broker}}}]}]}", ""),
        ("{ingress: [{ports: [{port: main}, {port: 10909}]}]}", "broker>broker:10912"),
        (
            "{podSelector: {matchLabels: {app: namesrv}}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}",
            "broker>namesrv:9876?",
        ),
        ("{policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}", "broker>namesrv:53"),
        (&format!("{{policyTypes: [Egress], egress: [{{to: [{{podSelector: {{}}}}]}}, {dns}]}}"), ""),
    ] {
        assert_eq!(format_blocked_connections(&with_policy(CLUSTER_MANIFESTS, spec)).join(" "), expected, "{spec}");
    }
}

#[test]
fn namespace_labels_are_known_only_from_a_namespace_object() {
    let spec = "{podSelector: {matchLabels: {app: namesrv}}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: a}}}]}]}";
    let namespace = |team: &str| {
        format!("---\napiVersion: v1\nkind: Namespace\nmetadata: {{name: mq, labels: {{team: {team}}}}}\n")
    };
    let text = with_policy(CLUSTER_MANIFESTS, spec);
    // Connections are formatted as `FROM>TO:PORT`. The `?` marks a denial that is uncertain.
    assert_eq!(format_blocked_connections(&text), ["broker>namesrv:9876?"]);
    assert_eq!(format_blocked_connections(&(text.clone() + &namespace("a"))), [""; 0]);
    assert_eq!(format_blocked_connections(&(text + &namespace("b"))), ["broker>namesrv:9876"]);
}

#[test]
fn denial_is_uncertain_for_host_network_pods() {
    let cluster = CLUSTER_MANIFESTS.replace("      volumes:", "      hostNetwork: true\n      volumes:");
    let open_to_pods = "{podSelector: {matchLabels: {app: namesrv}}, ingress: [{from: [{podSelector: {}}]}]}";
    // Connections are formatted as `FROM>TO:PORT`. The `?` marks a denial that is uncertain.
    assert_eq!(format_blocked_connections(&with_policy(&cluster, open_to_pods)), ["broker>namesrv:9876?"]);
}

#[test]
fn rendered_policies_allow_all_connections_and_deny_all_blocks_them() {
    let rendered = include_str!("../../tests/data/golden/accounts.yaml");
    assert_eq!(format_blocked_connections(rendered), [""; 0]);
    // Disable the rendered policies, and add one with an empty `spec`, which denies all ingress.
    let closed = with_policy(&rendered.replace("kind: NetworkPolicy", "kind: Removed"), "{}");
    let expected = "controller>controller:9878 broker>namesrv:9876 broker>controller:9878 broker>broker:10912 \
                broker>broker:10909 proxy>namesrv:9876 proxy>broker:10911 console>namesrv:9876 console>broker:10911";
    assert_eq!(format_blocked_connections(&closed).join(" "), expected);
}
