//! A `networkPolicy.clients` that does not fit the way in which the cluster is exposed.
//!
//! Node ports, and load balancers with `externalTrafficPolicy: Cluster`, replace a client's address with a node's.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::publication::{Publication, Route};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, msg};
use crate::values::{AllowedClient, Exposure, ServiceType, StringMap, TrafficPolicy};

pub(crate) const CODE: Code = Code { number: 713, name: "client-list-ineffective" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not say which clients a policy is meant for")),
    manifest_checks: &[],
    suppresses: &[],
};

const TOO_WIDE: &str = "the client list cannot restrict the exposed ports: their traffic comes from node addresses";

/// Returns true if a finding of this rule says that connections fail.
pub(crate) fn blocks_clients(message: &Message) -> bool {
    message.template() != TOO_WIDE
}

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(clients) = cluster.allowed_clients.as_ref() else { return };
    for publication in cluster.proxy_publications() {
        diagnostics.extend(check_publication(cluster, clients, &publication).into_iter().collect());
    }
    let external = &cluster.external;
    let balancer_uses_nat = external.load_balancer.traffic_policy == TrafficPolicy::Cluster;
    let direct_uses_nat = match *external.exposure {
        Exposure::Inside => false,
        Exposure::NodePort | Exposure::HostNetwork => true,
        Exposure::LoadBalancer => balancer_uses_nat,
    };
    let proxy_service = cluster.proxies.as_ref().map_or(ServiceType::ClusterIp, |proxies| *proxies.service);
    let proxy_uses_nat =
        proxy_service == ServiceType::NodePort || (proxy_service == ServiceType::LoadBalancer && balancer_uses_nat);
    let has_block = clients.iter().any(|client| !client.cidr.is_empty());
    let has_direct_block = clients.iter().any(|client| !client.cidr.is_empty() && !client.proxies_only);
    let servers_use_nodes =
        external.is_on_host_network() || (direct_uses_nat && external.brokers_use_external_addresses());

    if servers_use_nodes && !has_direct_block {
        let message = "the client list blocks the brokers themselves: their connections come from node addresses";
        let help = "add the nodes' addresses as a `cidr` entry, or set `external.type: none` and expose only proxies";
        diagnostics.push(clients.error(CODE, message).help(help));
    } else if (external.exposure.is_exposed() && !has_direct_block)
        || (proxy_service != ServiceType::ClusterIp && !has_block)
    {
        let message = "the client list has no address block for the exposed servers: external clients cannot connect";
        diagnostics.push(clients.warning(CODE, message).help("add a `cidr` entry, or stop exposing these servers"));
    } else if direct_uses_nat || proxy_uses_nat {
        let help = if external.exposure.uses_node_addresses() || proxy_service == ServiceType::NodePort {
            "replace the node ports with load balancers whose `trafficPolicy` is `Local`, or add a firewall"
        } else {
            "use load balancers with `external.loadBalancer.trafficPolicy: Local`, or add a firewall"
        };
        diagnostics.push(
            clients.warning(CODE, TOO_WIDE)
                .note("the list must include the nodes' addresses, and then admits any client that connects through a node")
                .help(help),
        );
    }
}

/// The values do not say where a controller's Pods run, so an entry counts if it selects all Pods, or names them.
fn check_publication(
    cluster: &Cluster,
    clients: &[AllowedClient],
    publication: &Publication<'_>,
) -> Option<Diagnostic> {
    let (names, namespace) = match publication.route {
        Route::Ingress { class_name, .. } => (vec!["ingress", class_name], None),
        Route::Gateway(gateway) => {
            let namespace = if gateway.namespace.is_empty() { &cluster.release.namespace } else { &gateway.namespace };
            (vec!["gateway", "ingress", "traefik"], Some(namespace.as_str()))
        }
    };
    let is_named = |text: &String| names.iter().any(|name| !name.is_empty() && text.contains(name));
    let has_name = |labels: &StringMap| labels.iter().any(|(key, value)| is_named(key) || is_named(value));
    let admits = |client: &AllowedClient| {
        let is_own_namespace = client.namespace.is_empty() && client.namespace_labels.is_empty();
        let selected = if is_own_namespace { &cluster.release.namespace } else { &client.namespace };
        if !client.cidr.is_empty() {
            client.cidr == "0.0.0.0/0" && client.except.is_empty()
        } else if client.pod_labels.is_empty() {
            // A Gateway's namespace is known, unless its implementation runs the Pods in a namespace of its own.
            let is_controllers = is_named(selected) && (namespace.is_none() || selected.ends_with("-system"));
            selected == "*" || namespace == Some(selected) || is_controllers || has_name(&client.namespace_labels)
        } else {
            has_name(&client.pod_labels) && (!is_own_namespace || namespace == Some(selected))
        }
    };
    if clients.iter().any(admits) {
        return None;
    }
    let message = msg!("the client list blocks the Ingress controller or Gateway of {}", publication.host.value);
    let entry = format!("{{namespace: {}, proxiesOnly: true}}", namespace.unwrap_or("ingress-nginx"));
    let help = msg!("add the namespace of its Pods to `networkPolicy.clients`, such as `{}`", entry);
    Some(publication.host.warning(CODE, message).help(help))
}
