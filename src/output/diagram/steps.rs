//! Selects the labels for the hops from a client to a broker.

use super::picture::Client;
use super::said;
use crate::cluster::model::Road;
use crate::cluster::reach::{Access, Name, Position, Reach, Resolver, Verdict};
use crate::cluster::{Advertised, Role};
use crate::i18n::Said;
use crate::values::Exposure;

pub(super) fn client(access: &Access, reach: &Reach) -> Client {
    let is_told = |name: &&Name| matches!(name.by, Resolver::ToldClusterDns | Resolver::HostsFile);
    Client {
        position: reach.position,
        verdict: reach.verdict,
        is_unsure: reach.is_unsure && reach.verdict != Verdict::Fails,
        names: reach.names.iter().filter(is_told).count(),
        steps: steps(access, reach),
        outage: None,
    }
}

/// Returns the labels of the two hops: the client queries a name server, then connects to the advertised broker.
fn steps(access: &Access, reach: &Reach) -> [Said; 2] {
    let is_balanced = *access.external.exposure == Exposure::LoadBalancer;
    if reach.verdict == Verdict::Fails {
        return match access.road {
            Road::Manifests if *access.external.advertise == Advertised::Service => [said::ONLY_PODS; 2],
            Road::Manifests => [said::SERVERS_SHUT; 2],
            Road::Values if is_balanced => [said::NO_BALANCER; 2],
            Road::Values => [said::NO_PORT; 2],
        };
    }
    if reach.connections.iter().any(|connection| connection.role == Role::Proxy) {
        let outside = access.services.iter().filter(|one| one.role == Role::Proxy).find_map(|one| one.outside.as_ref());
        let is_at_node = outside.is_some_and(|outside| outside.is_node);
        return [if is_at_node { said::PROXIES_AT_NODES } else { said::PROXIES_BALANCED }, said::BEHIND_PROXIES];
    }
    let first = match (reach.position.is_in_cluster(), is_balanced) {
        (true, _) => said::SERVERS_BY_NAME,
        (false, false) => said::SERVERS_AT_NODES,
        (false, true) => said::SERVERS_BALANCED,
    };
    [first, to_brokers(access, reach, is_balanced)]
}

fn to_brokers(access: &Access, reach: &Reach, is_balanced: bool) -> Said {
    if reach.verdict == Verdict::WorksWithNames {
        return match reach.position {
            Position::Outside => said::BROKERS_IN_HOSTS,
            Position::OtherCluster => said::BROKERS_IN_OTHER_DNS,
            Position::SameNamespace | Position::OtherNamespace => said::BROKERS_IN_DNS,
        };
    }
    let broker = reach.connections.iter().find(|connection| connection.role == Role::Broker);
    let is_in_cluster = broker.is_some_and(|broker| broker.host.ends_with(&access.cluster_domain));
    match () {
        // A name without a dot is resolved through the DNS search list of the Pod.
        () if reach.names.iter().any(|name| !name.name.contains('.')) => said::BROKERS_BY_SERVICE,
        () if is_in_cluster => said::BROKERS_BY_POD,
        () if is_balanced => said::BROKERS_BALANCED,
        () => said::BROKERS_AT_NODES,
    }
}
