//! A `networkPolicy.clients` that does not fit the way in which the cluster is exposed.
//!
//! Node ports, and load balancers with `externalTrafficPolicy: Cluster`, replace a client's address with a node's.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics};
use crate::values::{Exposure, ServiceType, TrafficPolicy};

pub(crate) const CODE: Code = Code { number: 713, name: "client-list-ineffective" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model_check: Some(ModelCheck::Values(check_values, "manifests do not say which clients a policy is meant for")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(clients) = cluster.allowed_clients() else { return };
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
        let message = "the client list cannot restrict the exposed ports: their traffic comes from node addresses";
        diagnostics.push(
            clients.warning(CODE, message)
                .note("the list must include the nodes' addresses, and then admits any client that connects through a node")
                .help("use load balancers with `external.loadBalancer.trafficPolicy: Local`, or add a firewall"),
        );
    }
}
