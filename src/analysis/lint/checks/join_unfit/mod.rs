//! Brokers that register at the name servers of another cluster, whose clients then come to them.
//!
//! Sources:
//! - RocketMQ 4.9.7, `client/.../factory/MQClientInstance.java`: a client sends to every broker that the route of a
//!   topic names.

use std::collections::BTreeSet;

use super::Check;
use crate::cluster::reach::{Access, Endpoint, Outside};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, say};
use crate::values::Exposure;

pub(super) const CHECK: Check =
    Check::of_values(202, "join-unfit", run, "manifests do not say which name servers are of another cluster");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let (mut seen, joined) = (BTreeSet::new(), &cluster.name_servers.joined);
    for address in joined {
        if !seen.insert(address.as_str()) {
            diagnostics.push(
                address
                    .error(CHECK.code, say!("`{}` stands twice in `namesrv.join`", **address))
                    .help("take one of them out"),
            );
        } else if is_own(cluster, address) {
            diagnostics.push(
                address
                    .error(CHECK.code, say!("`{}` is a name server of this cluster", **address))
                    .note("its brokers register there in any case")
                    .help("write what the clients of the other cluster are configured with"),
            );
        }
    }
    [tls(cluster), reach(cluster)].into_iter().flatten().for_each(|finding| diagnostics.push(finding));
}

/// Names are known in Pods without their last parts, too.
fn is_own(cluster: &Cluster, address: &str) -> bool {
    let Some((host, port)) = address.rsplit_once(':') else { return false };
    let is_short = |rest: &str| rest.is_empty() || rest.starts_with('.');
    let is_inside = |one: &Endpoint| one.port.to_string() == port && one.fqdn.strip_prefix(host).is_some_and(is_short);
    let is_outside = |outside: &Outside| outside.port.to_string() == port && outside.host() == host;
    let own = Access::from(cluster).endpoints;
    let mut own = own.iter().filter(|one| one.role == Role::NameServer);
    own.any(|one| is_inside(one) || one.outside.as_ref().is_some_and(is_outside))
}

fn tls(cluster: &Cluster) -> Option<Diagnostic> {
    if !cluster.speaks_tls() {
        return None;
    }
    let first = cluster.name_servers.joined.first()?;
    let finding = first
        .warning(CHECK.code, "clients and name servers of the other cluster must speak TLS, too")
        .note("brokers use it wherever they register, and refuse whoever comes without it")
        .help("set `tls.mode: offered` until everything has moved");
    Some(finding)
}

fn reach(cluster: &Cluster) -> Option<Diagnostic> {
    let is_inside = *cluster.external.exposure == Exposure::Inside;
    if !is_inside {
        return None;
    }
    let first = cluster.name_servers.joined.first()?;
    let broker = cluster.groups.first()?.members.first()?;
    let finding = first
        .info(
            CHECK.code,
            "clients of the other cluster that run outside of this Kubernetes cluster will not reach the new brokers",
        )
        .note(say!("they are told to connect to `{}:{}`", broker.advertised, broker.port))
        .help("if there are any, set `external.type`");
    Some(finding)
}
