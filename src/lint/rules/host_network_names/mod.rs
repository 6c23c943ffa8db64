//! A Pod on the host network that cannot resolve the Service name of its name servers.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic};
use crate::discovery::server::has_placeholder;
use crate::k8s::dns;
use crate::k8s::dns::is_loopback;
use crate::lint::server::NAME_SERVER_CLIENTS;
use crate::lint::shared::hosts::is_ip_address;
use crate::rocketmq::lists;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 513, name: "host-network-names" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(NAME_SERVER_CLIENTS, check_dns_policy)],
    suppresses: &[],
};

/// Reports a host-network Pod that needs the cluster DNS but lacks `dnsPolicy: ClusterFirstWithHostNet`.
fn check_dns_policy(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let host_network = server.pod.host_network()?;
    let is_cluster_name = |address: &str| {
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
        !host.is_empty()
            && !is_ip_address(host)
            && !is_loopback(host)
            && !has_placeholder(host)
            && (!host.contains('.') || dns::is_cluster_name(host))
    };
    let needs_cluster_dns =
        server.located_name_server_list()?.0.split(',').flat_map(lists::addresses).any(is_cluster_name);
    let uses_cluster_dns = server.pod.get("dnsPolicy").and_then(Node::as_str) == Some("ClusterFirstWithHostNet");
    let message = "this Pod cannot resolve Service names: with `hostNetwork`, it uses the node's DNS";
    (needs_cluster_dns && !uses_cluster_dns).then(|| {
        Diagnostic::warning(CODE, message).at(host_network.location).help("set `dnsPolicy: ClusterFirstWithHostNet`")
    })
}
