//! A `brokerIP1` that is a placeholder, does not resolve, is shared by several brokers, or is unset on the host
//! network.

use super::{Check, LintContext, Rule, Server, ServerConfig, inside_address};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::server::has_placeholder;
use crate::k8s::dns;
use crate::lint::settings::Completeness;
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::hosts::{is_placeholder, pod_name_problem, service_name_problem};

pub(crate) const CODE: Code = Code { number: 519, name: "broker-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Server(BROKER_ROLES, check_dns_name),
        Check::Server(BROKER_ROLES, check_shared_address),
        Check::Server(BROKER_ROLES, check_missing_node_address),
    ],
    suppresses: &[],
};

pub(super) const BROKER_IP_HELP: &str =
    "use the address at which clients reach this broker, without a port; `brokerIP1` defaults to the Pod IP";
pub(super) const NODE_ADDRESS_HELP: &str = "set `brokerIP1` to the address of the node";

/// Reports a `brokerIP1` that is a placeholder. The `loopback-address` rule calls this if it has no finding itself.
pub(super) fn check_placeholder(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let message = "`brokerIP1` is not a hostname or an IP address: clients cannot connect to the broker";
    (config.is_complete() && is_placeholder(entry.value.trim()))
        .then(|| entry.value.error(CODE, message).help(BROKER_IP_HELP))
}

/// Reports a `brokerIP1` that does not resolve. Only `.svc` names are checked, because clients may resolve other names
/// through their hosts files.
fn check_dns_name(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let entry = server.config.get("brokerIP1").filter(|entry| dns::is_cluster_name(&entry.value))?;
    let host = entry.value.trim();
    let problem = pod_name_problem(context, server, host).or_else(|| service_name_problem(context, server, host))?;
    let message = msg!("clients cannot resolve the broker's address: {}", problem.message);
    Some(entry.value.error(CODE, message).help(problem.help))
}

/// Reports brokers that advertise the same host and port. Name servers keep only one broker for each address.
fn check_shared_address<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let advertised = advertised_address(&server.config)?;
    let brokers = context.servers_in_namespace(server.namespace(), Role::Broker);
    let mut earlier_brokers = brokers.iter().take_while(|other| !std::ptr::eq(**other, server));
    // The address is certain only if the whole config is known, as a file or from the script that writes it.
    let is_address_certain =
        matches!(server.config.completeness, Completeness::Complete | Completeness::Scripted(Some(_)));
    let is_shared = server.workload.count() > 1
        || earlier_brokers.any(|other| advertised_address(&other.config).as_ref() == Some(&advertised));
    let message = msg!("several brokers advertise `{}`: clients connect to the wrong broker", advertised);
    let help = "use a unique `brokerIP1` or `listenPort` for each broker";
    let entry = server.config.get("brokerIP1")?;
    (is_address_certain && is_shared).then(|| entry.value.error(CODE, message).help(help))
}

/// Returns the `HOST:PORT` that a broker advertises, if it is a known literal and all Pods read the same config.
fn advertised_address(config: &ServerConfig) -> Option<String> {
    if config.completeness == Completeness::PerPod {
        return None;
    }
    let host = config.value("brokerIP1").filter(|host| !host.is_empty() && !has_placeholder(host))?;
    let port = config.value_or("listenPort", "10911")?;
    Some(format!("{host}:{port}"))
}

/// Reports a broker that uses the host network or a `hostPort` but does not set `brokerIP1`. External clients need the
/// broker to advertise the node's address.
fn check_missing_node_address(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !server.config.lacks_key("brokerIP1") {
        return None;
    }
    if let Some(field) = server.pod.host_network() {
        let message = "`brokerIP1` is unset on the host network: the broker may advertise the node's Docker or Pod \
             network address";
        return Some(Diagnostic::warning(CODE, message).at(field.location).help(NODE_ADDRESS_HELP));
    }
    inside_address::check_host_port(server)
}
