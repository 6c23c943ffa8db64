//! The DNS records that clients of a cluster need.

use std::net::Ipv4Addr;

use crate::cluster::reach::{Access, Endpoint, ExternalEndpoint};
use crate::cluster::{ClusterNode, Role, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The DNS record of a name server or broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Record {
    /// The role of the server.
    pub(crate) role: Role,
    /// The name that clients connect to.
    pub(crate) name: String,
    /// The IP address of the node; `None` if the values specify a host name instead.
    pub(crate) address: Option<Ipv4Addr>,
    /// The node's address as specified in the values.
    pub(crate) node: String,
    /// The port on the node.
    pub(crate) port: u32,
    /// The FQDN of the in-cluster Service of this name server or broker.
    pub(crate) service: String,
    /// The port of the in-cluster Service.
    pub(crate) service_port: u32,
}

/// Returns a record for every name that must resolve, name servers first.
///
/// # Errors
///
/// RMQ029 if the cluster does not advertise names.
pub(crate) fn records(access: &Access) -> Result<Vec<Record>, Diagnostics> {
    let all_records: Vec<Record> =
        access.endpoints.iter().filter_map(|endpoint| endpoint_record(access, endpoint)).collect();
    if all_records.is_empty() { Err(no_names_error(access)) } else { Ok(all_records) }
}

/// Returns the records of a cluster, each with the IPv4 address of its node.
///
/// # Errors
///
/// RMQ029 as in [`records`]; RMQ030 if a node's address is a host name, or is missing from the manifests.
pub(crate) fn records_with_addresses(access: &Access) -> Result<Vec<(Ipv4Addr, Record)>, Diagnostics> {
    let all_records = records(access)?;
    // Manifests can advertise a name without giving the IP address behind it. The address is then a placeholder.
    let lacks_address = |endpoint: &Endpoint| {
        endpoint.outside.as_ref().is_some_and(|outside| outside.name.is_some() && outside.is_placeholder())
    };
    if let Some(endpoint) = access.endpoints.iter().find(|endpoint| lacks_address(endpoint)) {
        let message = msg!("the input does not contain the external IP address of `{}`", endpoint.pod);
        let help = "pass the values, which list the addresses of nodes and load balancers";
        return Err(Diagnostic::error(code::NODE_WITHOUT_ADDRESS, message).help(help).into());
    }
    let errors: Diagnostics =
        access.nodes.iter().filter(|node| node.address.parse::<Ipv4Addr>().is_err()).map(host_name_error).collect();
    if !errors.is_empty() {
        return Err(errors);
    }
    Ok(all_records.into_iter().filter_map(|record| record.address.map(|address| (address, record))).collect())
}

/// Returns the error for a node whose address is a host name. Hosts entries need an IP address.
fn host_name_error(node: &ClusterNode) -> Diagnostic {
    let message = msg!(
        "hosts entries need an IP address, but the address of node `{}` is the host name `{}`",
        *node.name,
        *node.address
    );
    let help = "set the node's IPv4 address, or resolve the names to Services with `rmq coredns rewrite`";
    node.address.error(code::NODE_WITHOUT_ADDRESS, message).help(help)
}

/// Returns the DNS record of an endpoint; `None` if the endpoint is not exposed or has no advertised DNS name.
fn endpoint_record(access: &Access, endpoint: &Endpoint) -> Option<Record> {
    let ExternalEndpoint { name: Some(name), address, port, .. } = endpoint.outside.clone()? else { return None };
    let service = naming::service_fqdn(&endpoint.service, &access.release.namespace, &access.cluster_domain);
    Some(Record {
        role: endpoint.role,
        name,
        address: address.parse().ok(),
        node: address,
        port,
        service,
        service_port: endpoint.port,
    })
}

fn no_names_error(access: &Access) -> Diagnostics {
    let advertise = &access.external.advertise;
    let message = msg!("there are no DNS names to resolve: `external.advertise` is `{}`", advertise.as_str());
    let help = "clients need no DNS or hosts file changes; to advertise names, set `external.type: nodePort` and \
         `external.advertise: name`";
    advertise.error(code::NOTHING_TO_RESOLVE, message).help(help).into()
}
