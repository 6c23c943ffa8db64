//! The nftables rules that implement Services, like those of kube-proxy, but for all nodes in one namespace.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::net::Ipv4Addr;

use super::backends::{Endpoint, ServicePort};
use super::objects::Node;
use super::{CLUSTER_DNS_IP, POD_CIDR};
use crate::control_plane::SERVICE_CIDR;

/// The nftables statement that marks a connection for SNAT to the router's address.
const MASQUERADE_MARK: &str = "meta mark set meta mark or 0x4000";

/// The nftables base chains, each as (name, hook, rule).
///
/// The `refuse-*` chains reject Service traffic that matched no DNAT rule, before the router's rules (fabric.rs) can
/// drop it.
const BASE_CHAINS: [(&str, &str, &str); 7] = [
    ("prerouting", "nat hook prerouting priority dstnat", "jump services"),
    ("output", "nat hook output priority -100", "jump services"),
    ("postrouting", "nat hook postrouting priority srcnat", "meta mark and 0x4000 != 0 masquerade fully-random"),
    ("refuse-input", "filter hook input priority filter - 1", "ct state new jump refused"),
    ("refuse-forward", "filter hook forward priority filter - 1", "ct state new jump refused"),
    ("refuse-output", "filter hook output priority filter - 1", "ct state new jump refused"),
    // The chain `judge` enforces NetworkPolicies, after all NAT.
    ("judge", "filter hook postrouting priority 310", "ct state new jump policies"),
];

/// The nftables chains and sets that implement all Services.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ruleset {
    /// The session affinity set of each endpoint, with its timeout in seconds.
    affinity_sets: BTreeMap<String, u32>,
    chains: BTreeMap<String, Vec<String>>,
}

impl Ruleset {
    /// Computes the rules for these Service ports and nodes.
    pub fn new(ports: &[ServicePort], nodes: &[Node]) -> Self {
        let mut rules = Self::default();
        rules.chains.insert("services".into(), Vec::new());
        rules.chains.insert("refused".into(), Vec::new());
        rules.chains.insert("policies".into(), Vec::new());
        for port in ports {
            rules.add_service_port(port, nodes);
        }
        let addresses: BTreeSet<Ipv4Addr> = ports.iter().map(|port| port.address).collect();
        if !addresses.is_empty() {
            rules.push_rule("refused", format!("ip daddr {} counter reject", nft_set(addresses)));
        }
        // As in a real cluster, packets to an unassigned cluster IP are dropped.
        rules.push_rule("refused", format!("ip daddr {SERVICE_CIDR} ip daddr != {CLUSTER_DNS_IP} counter drop"));
        rules
    }

    /// Adds more nftables chains, such as the chains for NetworkPolicies.
    pub fn with_chains(mut self, extra_chains: BTreeMap<String, Vec<String>>) -> Self {
        self.chains.extend(extra_chains);
        self
    }

    /// Adds the rules for the cluster IP, the load balancer addresses and the node port of one Service port.
    fn add_service_port(&mut self, port: &ServicePort, nodes: &[Node]) {
        let cluster_ip = format!("ip daddr {} tcp dport {}", port.address, port.port);
        let endpoints = port.cluster_endpoints();
        if !endpoints.is_empty() {
            let chain = self.add_balancing_chain(&format!("service/{}", port.name), port, &endpoints);
            self.push_rule("services", format!("{cluster_ip} ip saddr != {POD_CIDR} {MASQUERADE_MARK}"));
            self.push_rule("services", format!("{cluster_ip} goto {chain}"));
        }
        self.add_load_balancer_rules(port, endpoints.is_empty());
        // An nftables set cannot be empty, so node port rules need at least one node.
        if nodes.is_empty() {
            return;
        }
        let Some(node_port) = port.node_port else { return };
        let all_nodes = format!("ip daddr {} tcp dport {node_port}", nft_set(nodes.iter().map(|node| node.address)));
        if endpoints.is_empty() {
            self.push_rule("refused", format!("{all_nodes} counter reject"));
        } else if !port.has_local_traffic_policy {
            self.push_rule("services", format!("{all_nodes} {MASQUERADE_MARK} goto service/{}", port.name));
        } else {
            // Traffic from Pods and nodes is internal, and is routed like traffic to the cluster IP.
            self.push_rule("services", format!("{all_nodes} ip saddr {POD_CIDR} goto service/{}", port.name));
            self.push_rule(
                "services",
                format!("{all_nodes} fib saddr type local {MASQUERADE_MARK} goto service/{}", port.name),
            );
            for node in nodes {
                self.add_local_node_port(port, node_port, node);
            }
        }
    }

    /// Adds the rules for load balancer addresses. As with kube-proxy, they also apply to traffic from Pods.
    fn add_load_balancer_rules(&mut self, port: &ServicePort, has_no_endpoints: bool) {
        for address in &port.load_balancer_ips {
            let destination = format!("ip daddr {address} tcp dport {}", port.port);
            if !port.source_ranges.is_empty() {
                self.push_rule(
                    "services",
                    format!("{destination} ip saddr != {} counter drop", nft_set(&port.source_ranges)),
                );
            }
            if has_no_endpoints {
                self.push_rule("refused", format!("{destination} counter reject"));
            } else {
                let masquerade = if port.has_local_traffic_policy { "" } else { MASQUERADE_MARK };
                self.push_rule("services", format!("{destination} {masquerade} goto service/{}", port.name));
            }
        }
    }

    /// Adds the rules for external connections to one node under `externalTrafficPolicy: Local`.
    fn add_local_node_port(&mut self, port: &ServicePort, node_port: u16, node: &Node) {
        let destination = format!("ip daddr {} tcp dport {node_port}", node.address);
        let endpoints = port.node_endpoints(&node.name);
        if endpoints.is_empty() {
            self.push_rule("refused", format!("{destination} counter drop"));
        } else {
            let chain = self.add_balancing_chain(&format!("node/{}/{}", node.name, port.name), port, &endpoints);
            self.push_rule("services", format!("{destination} goto {chain}"));
        }
    }

    /// Adds an nftables chain that load-balances across `endpoints`, and returns the chain's name.
    fn add_balancing_chain(&mut self, name: &str, port: &ServicePort, endpoints: &[&Endpoint]) -> String {
        let chains: Vec<String> = endpoints.iter().map(|endpoint| self.add_endpoint_chain(port, endpoint)).collect();
        if let Some(seconds) = port.affinity_timeout {
            for chain in &chains {
                self.push_rule(name, format!("ip saddr @{} goto {chain}", affinity_set_name(chain, seconds)));
            }
        }
        // Pick an endpoint at random: the verdict map (`vmap`) maps each possible number to one endpoint's chain.
        let mut choices = String::new();
        for (index, chain) in chains.iter().enumerate() {
            let comma = if index == 0 { "" } else { ", " };
            let _ = write!(choices, "{comma}{index} : goto {chain}");
        }
        self.push_rule(name, format!("numgen random mod {} vmap {{ {choices} }}", chains.len()));
        name.to_owned()
    }

    /// Adds the DNAT chain of one endpoint if it is missing, and returns its name.
    fn add_endpoint_chain(&mut self, port: &ServicePort, endpoint: &Endpoint) -> String {
        let Endpoint { address, port: number, .. } = endpoint;
        let chain = format!("endpoint/{}/{address}/{number}", port.name);
        if self.chains.contains_key(&chain) {
            return chain;
        }
        // Masquerade hairpin traffic, so that a Pod does not see its own address as the peer.
        self.push_rule(&chain, format!("ip saddr {address} {MASQUERADE_MARK}"));
        if let Some(seconds) = port.affinity_timeout {
            let name = affinity_set_name(&chain, seconds);
            self.push_rule(&chain, format!("update @{name} {{ ip saddr }}"));
            self.affinity_sets.insert(name, seconds);
        }
        self.push_rule(&chain, format!("meta l4proto tcp dnat to {address}:{number}"));
        chain
    }

    fn push_rule(&mut self, chain: &str, rule: String) {
        self.chains.entry(chain.to_owned()).or_default().push(rule);
    }

    /// Returns the `nft` transaction that replaces the previous rules with these.
    ///
    /// Affinity sets that are still needed are kept, so that clients keep their endpoints. Without previous rules, the
    /// transaction deletes any `services` table that an earlier `ServiceProxy` left.
    pub fn to_nft_transaction(&self, previous: Option<&Self>) -> String {
        let clear = if previous.is_some() { "flush" } else { "delete" };
        // The first `add` ensures that there is a table to clear, and the second recreates a deleted table.
        let mut text = format!("add table ip services\n{clear} table ip services\nadd table ip services\n");
        let mut line = |args: std::fmt::Arguments| {
            let _ = writeln!(text, "{args}");
        };
        for (name, seconds) in &self.affinity_sets {
            line(format_args!(
                "add set ip services {name} {{ type ipv4_addr; flags dynamic,timeout; timeout {seconds}s; }}"
            ));
        }
        for name in self.chains.keys() {
            line(format_args!("add chain ip services {name}"));
        }
        for (name, hook, rule) in BASE_CHAINS {
            line(format_args!("add chain ip services {name} {{ type {hook}; policy accept; }}"));
            line(format_args!("add rule ip services {name} {rule}"));
        }
        for (name, rules) in &self.chains {
            for rule in rules {
                line(format_args!("add rule ip services {name} {rule}"));
            }
        }
        let Some(previous) = previous else { return text };
        for name in previous.chains.keys().filter(|name| !self.chains.contains_key(*name)) {
            line(format_args!("delete chain ip services {name}"));
        }
        for name in previous.affinity_sets.keys().filter(|name| !self.affinity_sets.contains_key(*name)) {
            line(format_args!("delete set ip services {name}"));
        }
        text
    }
}

/// Returns the name of a session affinity set. The name includes the timeout, which is immutable for a set.
fn affinity_set_name(endpoint_chain: &str, seconds: u32) -> String {
    format!("clients/{seconds}/{endpoint_chain}")
}

/// Formats the items as an anonymous nftables set: `{ a, b }`.
fn nft_set(items: impl IntoIterator<Item: ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    format!("{{ {} }}", items.join(", "))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::network::backends;

    /// Returns the rules for Service `mq/a` at 10.96.1.1:80. `fields` are added to the Service's `spec`.
    /// The `endpoints` are on the nodes n1, n2 and so on.
    fn sample_ruleset(fields: &Value, endpoints: &[&str]) -> Ruleset {
        let mut spec = json!({"type": "NodePort", "clusterIP": "10.96.1.1"});
        spec["ports"] = json!([{"port": 80, "nodePort": 30080, "protocol": "TCP"}]);
        spec.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        let service = json!({"metadata": {"namespace": "mq", "name": "a"}, "spec": spec});
        let endpoint = |(index, address)| json!({"addresses": [address], "nodeName": format!("n{}", index + 1)});
        let slice = json!({
            "metadata": {"namespace": "mq", "name": "a-x", "labels": {"kubernetes.io/service-name": "a"}},
            "addressType": "IPv4",
            "ports": [{"port": 8080, "protocol": "TCP"}],
            "endpoints": endpoints.iter().enumerate().map(endpoint).collect::<Vec<_>>(),
        });
        let node = |index: u8| Node { name: format!("n{index}"), address: Ipv4Addr::new(192, 168, 1, index) };
        Ruleset::new(&backends::service_ports(&[service], &[slice]).unwrap(), &[node(1), node(2)])
    }

    fn chain_rules<'a>(rules: &'a Ruleset, name: &str) -> Vec<&'a str> {
        rules.chains.get(name).map_or_default(|rules| rules.iter().map(String::as_str).collect())
    }

    #[test]
    fn connections_are_balanced_across_endpoints() {
        let rules = sample_ruleset(&json!({}), &["10.244.1.1", "10.244.1.2"]);
        let masquerade = "meta mark set meta mark or 0x4000";
        assert_eq!(
            chain_rules(&rules, "services"),
            [
                format!("ip daddr 10.96.1.1 tcp dport 80 ip saddr != 10.244.0.0/16 {masquerade}"),
                "ip daddr 10.96.1.1 tcp dport 80 goto service/mq/a/80".into(),
                format!("ip daddr {{ 192.168.1.1, 192.168.1.2 }} tcp dport 30080 {masquerade} goto service/mq/a/80"),
            ]
        );
        assert_eq!(
            chain_rules(&rules, "service/mq/a/80"),
            ["numgen random mod 2 vmap { 0 : goto endpoint/mq/a/80/10.244.1.1/8080, \
              1 : goto endpoint/mq/a/80/10.244.1.2/8080 }"]
        );
        assert_eq!(
            chain_rules(&rules, "endpoint/mq/a/80/10.244.1.2/8080"),
            [format!("ip saddr 10.244.1.2 {masquerade}"), "meta l4proto tcp dnat to 10.244.1.2:8080".into()]
        );
    }

    #[test]
    fn a_service_without_endpoints_rejects_connections() {
        let rules = sample_ruleset(&json!({}), &[]);
        assert_eq!(chain_rules(&rules, "services"), [""; 0]);
        assert_eq!(
            chain_rules(&rules, "refused"),
            [
                "ip daddr { 192.168.1.1, 192.168.1.2 } tcp dport 30080 counter reject",
                "ip daddr { 10.96.1.1 } counter reject",
                "ip daddr 10.96.0.0/16 ip daddr != 10.96.0.10 counter drop",
            ]
        );
    }

    #[test]
    fn local_policy_drops_traffic_on_nodes_without_endpoints() {
        // The only endpoint is on node n1 (192.168.1.1). Node n2 (192.168.1.2) has none.
        let rules = sample_ruleset(&json!({"externalTrafficPolicy": "Local"}), &["10.244.1.1"]);
        assert_eq!(
            chain_rules(&rules, "services").last(),
            Some(&"ip daddr 192.168.1.1 tcp dport 30080 goto node/n1/mq/a/80")
        );
        assert_eq!(
            chain_rules(&rules, "node/n1/mq/a/80"),
            ["numgen random mod 1 vmap { 0 : goto endpoint/mq/a/80/10.244.1.1/8080 }"]
        );
        assert_eq!(chain_rules(&rules, "refused")[0], "ip daddr 192.168.1.2 tcp dport 30080 counter drop");
    }

    #[test]
    fn session_affinity_survives_a_rule_update() {
        let fields = json!({"sessionAffinity": "ClientIP",
            "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 60}}});
        let (before, after) =
            (sample_ruleset(&fields, &["10.244.1.1", "10.244.1.2"]), sample_ruleset(&fields, &["10.244.1.1"]));
        // The affinity set of the endpoint that remains after the update.
        let kept = "clients/60/endpoint/mq/a/80/10.244.1.1/8080";
        assert_eq!(
            chain_rules(&after, "service/mq/a/80")[0],
            format!("ip saddr @{kept} goto endpoint/mq/a/80/10.244.1.1/8080")
        );
        let text = after.to_nft_transaction(Some(&before));
        assert!(!text.contains(&format!("delete set ip services {kept}")), "{text}");
        let deleted: Vec<&str> = text.lines().filter(|line| line.starts_with("delete")).collect();
        assert_eq!(
            deleted,
            [
                "delete chain ip services endpoint/mq/a/80/10.244.1.2/8080",
                "delete set ip services clients/60/endpoint/mq/a/80/10.244.1.2/8080",
            ]
        );
    }
}
