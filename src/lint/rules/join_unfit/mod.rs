//! Problems with `namesrv.join`, which registers the brokers with the name servers of another cluster.
//!
//! Sources:
//! - RocketMQ 4.9.7, `client/.../factory/MQClientInstance.java`: a client sends to every broker that the route of a
//!   topic names.

use std::collections::BTreeSet;

use super::{ModelCheck, Rule};
use crate::cluster::reach::{Access, Endpoint, ExternalEndpoint};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::values::Exposure;

pub(crate) const CODE: Code = Code { number: 202, name: "join-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(
        check_values,
        "manifests do not say which name servers belong to another cluster",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports duplicate addresses in `namesrv.join`, and addresses of this cluster's own name servers. Then checks that
/// the two clusters agree on TLS and on external access.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.name_servers.joined.is_empty() {
        return;
    }
    let mut own_name_servers = Access::from(cluster).endpoints;
    own_name_servers.retain(|endpoint| endpoint.role == Role::NameServer && !endpoint.is_shared());
    let mut seen = BTreeSet::new();
    for address in &cluster.name_servers.joined {
        if !seen.insert(address.as_str()) {
            diagnostics.push(
                address
                    .error(CODE, msg!("`{}` is listed twice in `namesrv.join`", **address))
                    .help("remove one of them"),
            );
        } else if is_own_name_server(&own_name_servers, address) {
            diagnostics.push(
                address
                    .error(CODE, msg!("`{}` is one of this cluster's own name servers", **address))
                    .note("this cluster's brokers already register with it")
                    .help("use the name server addresses that the other cluster's clients use"),
            );
        }
    }
    [check_tls(cluster), check_reachability(cluster)]
        .into_iter()
        .flatten()
        .for_each(|finding| diagnostics.push(finding));
}

/// Returns true if `address` is a name server of this cluster. Short names match too, because Pods resolve them through
/// their DNS search path.
fn is_own_name_server(endpoints: &[Endpoint], address: &str) -> bool {
    let Some((host, port)) = address.rsplit_once(':') else { return false };
    let starts_at_label_boundary = |rest: &str| rest.is_empty() || rest.starts_with('.');
    let is_internal = |endpoint: &Endpoint| {
        endpoint.port.to_string() == port && endpoint.fqdn.strip_prefix(host).is_some_and(starts_at_label_boundary)
    };
    let is_external = |external: &ExternalEndpoint| external.port.to_string() == port && external.host() == host;
    endpoints.iter().any(|endpoint| is_internal(endpoint) || endpoint.outside.as_ref().is_some_and(is_external))
}

/// Warns that the joined cluster must also use TLS if this cluster uses TLS internally.
fn check_tls(cluster: &Cluster) -> Option<Diagnostic> {
    if !cluster.uses_internal_tls() {
        return None;
    }
    let first = cluster.name_servers.joined.first()?;
    if cluster.shares_name_servers() {
        let info = first.info(CODE, "the shared name servers must accept TLS");
        return Some(info.help("enable TLS on them, or set `tls.mode: offered`"));
    }
    let finding = first
        .warning(CODE, "the other cluster's clients and name servers must also use TLS")
        .note("brokers use TLS with every name server, and reject plaintext connections")
        .help(msg!("set `{}` until the migration is complete", Edit::set("tls.mode", "offered")));
    Some(finding)
}

/// Reports that external clients of the joined cluster cannot reach the new brokers, unless those are exposed.
fn check_reachability(cluster: &Cluster) -> Option<Diagnostic> {
    let is_internal = *cluster.external.exposure == Exposure::Inside;
    if !is_internal || cluster.shares_name_servers() {
        return None;
    }
    let first = cluster.name_servers.joined.first()?;
    let broker = cluster.groups.first()?.members.first()?;
    let finding = first
        .info(CODE, "the other cluster's clients cannot reach the new brokers from outside this Kubernetes cluster")
        .note(msg!("the new brokers advertise internal addresses, such as `{}:{}`", broker.advertised, broker.port))
        .help("if you have external clients, set `external.type`");
    Some(finding)
}
