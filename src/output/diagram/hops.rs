//! Selects the labels for the hops from a client to a broker.

use super::labels;
use super::model::Client;
use crate::cluster::model::ModelSource;
use crate::cluster::reach::{Access, Name, Position, Reach, Resolver, Verdict};
use crate::cluster::{Advertised, Role};
use crate::i18n::Localized;
use crate::values::Exposure;

/// Converts the connectivity result for one client position into the client that the diagram draws.
pub(super) fn diagram_client(access: &Access, reach: &Reach) -> Client {
    // The user must add these names to the cluster DNS (`ToldClusterDns`) or to a hosts file.
    let needs_setup = |name: &&Name| matches!(name.by, Resolver::ToldClusterDns | Resolver::HostsFile);
    Client {
        position: reach.position,
        verdict: reach.verdict,
        is_uncertain: reach.is_unsure && reach.verdict != Verdict::Fails,
        unconfigured_names: reach.names.iter().filter(needs_setup).count(),
        hops: hop_labels(access, reach),
        outage: None,
    }
}

/// Returns the labels of the two hops: the client queries a name server, then connects to the advertised broker.
/// If the client cannot connect, both labels give the reason.
fn hop_labels(access: &Access, reach: &Reach) -> [Localized; 2] {
    let uses_load_balancer = *access.external.exposure == Exposure::LoadBalancer;
    if reach.verdict == Verdict::Fails {
        let input_kind = &access.source;
        return match input_kind {
            ModelSource::Manifests if *access.external.advertise == Advertised::Service => {
                [labels::INTERNAL_ADDRESSES; 2]
            }
            ModelSource::Manifests => [labels::NAME_SERVERS_NOT_EXPOSED; 2],
            ModelSource::Values if uses_load_balancer => [labels::NO_LOAD_BALANCER_ADDRESS; 2],
            ModelSource::Values => [labels::NOT_EXPOSED; 2],
        };
    }
    if reach.connections.iter().any(|connection| connection.role == Role::Proxy) {
        let mut proxies = access.services.iter().filter(|endpoint| endpoint.role == Role::Proxy);
        let external_endpoint = proxies.find_map(|endpoint| endpoint.outside.as_ref());
        let is_at_node = external_endpoint.is_some_and(|external| external.is_node);
        let proxy_hop = if is_at_node { labels::PROXIES_AT_NODES } else { labels::PROXIES_AT_LOAD_BALANCER };
        return [proxy_hop, labels::PROXIES_TO_BROKERS];
    }
    let first = match (reach.position.is_in_cluster(), uses_load_balancer) {
        (true, _) => labels::NAME_SERVERS_BY_DNS,
        (false, false) => labels::NAME_SERVERS_AT_NODES,
        (false, true) => labels::NAME_SERVERS_AT_LOAD_BALANCER,
    };
    [first, broker_hop_label(access, reach, uses_load_balancer)]
}

/// Returns the label of a client's second hop, which says how the client reaches the advertised broker address.
fn broker_hop_label(access: &Access, reach: &Reach, uses_load_balancer: bool) -> Localized {
    if reach.verdict == Verdict::WorksWithNames {
        return match reach.position {
            Position::Outside => labels::BROKERS_VIA_HOSTS_FILE,
            Position::OtherCluster => labels::BROKERS_VIA_REMOTE_DNS,
            Position::SameNamespace | Position::OtherNamespace => labels::BROKERS_VIA_CLUSTER_DNS,
        };
    }
    let broker = reach.connections.iter().find(|connection| connection.role == Role::Broker);
    let is_in_cluster = broker.is_some_and(|broker| broker.host.ends_with(&access.cluster_domain));
    // A name without a dot is resolved through the DNS search list of the Pod.
    let uses_short_service_name = reach.names.iter().any(|name| !name.name.contains('.'));
    if uses_short_service_name {
        labels::BROKERS_BY_SERVICE
    } else if is_in_cluster {
        labels::BROKERS_BY_POD
    } else if uses_load_balancer {
        labels::BROKERS_AT_LOAD_BALANCERS
    } else {
        labels::BROKERS_AT_NODES
    }
}
