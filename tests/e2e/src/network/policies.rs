//! Enforces NetworkPolicies as a CNI plugin does: a selected Pod accepts only connections that a policy allows.
//!
//! Policies see the source address after NAT. For a node port connection, that is a node's address.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use super::{GATEWAY_IP, POD_CIDR, objects};

/// Returns the nftables rule that allows kubelet probes. Probes and masqueraded traffic both come from the gateway
/// address, so the rule excludes masqueraded traffic by its packet mark, `0x4000`.
fn allow_probes_rule() -> String {
    format!("ip saddr {GATEWAY_IP} meta mark and 0x4000 == 0 accept")
}

/// Returns the nftables chains for NetworkPolicies: an entry chain, and one chain for each Pod that a policy selects.
pub fn nft_chains(policies: &[Value], pods: &[Value]) -> Result<BTreeMap<String, Vec<String>>> {
    let mut chains = BTreeMap::from([("policies".to_owned(), vec![allow_probes_rule()])]);
    for pod in pods {
        let Some(address) = pod_ip(pod) else { continue };
        let selects = |policy: &&Value| {
            policy["metadata"]["namespace"] == pod["metadata"]["namespace"]
                && selects_pod(&policy["spec"]["podSelector"], pod)
        };
        let applicable: Vec<&Value> = policies.iter().filter(selects).collect();
        if applicable.is_empty() {
            continue;
        }
        let name = format!("policy/{}", objects::namespaced_name(pod));
        let mut rules = Vec::new();
        for policy in applicable {
            let policy_rules = policy_nft_rules(policy, pods)
                .with_context(|| format!("the network of e2e: NetworkPolicy {}", objects::namespaced_name(policy)))?;
            rules.extend(policy_rules);
        }
        rules.push("counter drop".to_owned());
        chains.entry("policies".to_owned()).or_default().push(format!("ip daddr {address} goto {name}"));
        chains.insert(name, rules);
    }
    Ok(chains)
}

/// Returns the nftables `accept` rules for the ingress rules of one NetworkPolicy.
fn policy_nft_rules(policy: &Value, pods: &[Value]) -> Result<Vec<String>> {
    ensure!(policy["spec"]["policyTypes"] == serde_json::json!(["Ingress"]), "only `Ingress` is supported");
    let mut rules = Vec::new();
    for ingress in policy["spec"]["ingress"].as_array().into_iter().flatten() {
        let ports = ingress["ports"].as_array().context("a rule without ports is not supported")?;
        let numbers: Vec<String> = ports.iter().map(|port| port["port"].to_string()).collect();
        let port_match = format!("tcp dport {{ {} }}", numbers.join(", "));
        match ingress["from"].as_array() {
            None => rules.push(format!("{port_match} accept")),
            Some(peers) => {
                for peer in peers {
                    let Some(sources) = peer_addresses(policy, peer, pods)? else { continue };
                    rules.push(format!("ip saddr {sources} {port_match} accept"));
                }
            }
        }
    }
    Ok(rules)
}

/// Returns a policy peer's source addresses in nftables syntax, or `None` if the peer selects no Pod.
fn peer_addresses(policy: &Value, peer: &Value, pods: &[Value]) -> Result<Option<String>> {
    if *peer == serde_json::json!({"namespaceSelector": {}}) {
        return Ok(Some(POD_CIDR.to_owned()));
    }
    // Of the other selectors for namespaces, only one with the namespace's name is supported.
    let namespace = match &peer["namespaceSelector"] {
        Value::Null if peer["podSelector"].is_object() => &policy["metadata"]["namespace"],
        selector => &selector["matchLabels"]["kubernetes.io/metadata.name"],
    };
    if namespace.is_null() {
        bail!("the peer {peer} is not supported");
    }
    let in_namespace = |pod: &&Value| pod["metadata"]["namespace"] == *namespace;
    let selected = pods.iter().filter(in_namespace).filter(|pod| selects_pod(&peer["podSelector"], pod));
    let addresses: Vec<String> = selected.filter_map(pod_ip).map(|address| address.to_string()).collect();
    Ok((!addresses.is_empty()).then(|| format!("{{ {} }}", addresses.join(", "))))
}

/// Returns true if the Pod has all `matchLabels` of the selector. `matchExpressions` are not evaluated.
fn selects_pod(selector: &Value, pod: &Value) -> bool {
    let labels = selector["matchLabels"].as_object().into_iter().flatten();
    labels.into_iter().all(|(key, value)| pod["metadata"]["labels"][key] == *value)
}

/// Returns the Pod IP, or `None` if the Pod has no IP yet or uses `hostNetwork`.
fn pod_ip(pod: &Value) -> Option<Ipv4Addr> {
    if pod["spec"]["hostNetwork"] == true {
        return None;
    }
    pod["status"]["podIP"].as_str()?.parse().ok()
}
