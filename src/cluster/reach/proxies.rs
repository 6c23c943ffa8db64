//! The connection requirements of clients that use a proxy instead of connecting to the brokers.

use super::position::{cluster_dns_name, network_dns_name};
use super::{Access, Connection, Endpoint, Position, Reach, Verdict, reasons};
use crate::cluster::Role;
use crate::i18n::Localized;

impl Access {
    /// Returns whether and how a gRPC client at `position` can connect. Only proxies support gRPC.
    pub(crate) fn reach_by_grpc(&self, position: Position) -> Reach {
        let unreachable_because =
            |reason: Localized, remedy: Localized| Reach::new(position, Verdict::Fails, reason, Some(remedy));
        let is_grpc = true;
        let Some(proxy) = self.find_proxy_endpoint(is_grpc) else {
            return unreachable_because(reasons::NO_PROXY, reasons::ENABLE_PROXIES);
        };
        reach_via_proxy(proxy, position)
            .unwrap_or_else(|| unreachable_because(reasons::PROXIES_NOT_EXPOSED, reasons::EXPOSE_PROXIES))
    }

    /// Returns how a remoting client at `position` connects through a proxy; `None` if no proxy is reachable.
    pub(crate) fn reach_by_proxy(&self, position: Position) -> Option<Reach> {
        let is_grpc = false;
        let remoting_endpoint = self.find_proxy_endpoint(is_grpc)?;
        let reach = reach_via_proxy(remoting_endpoint, position)?;
        let Localized(reason, reason_zh) = reasons::REMOTING_THROUGH_PROXY;
        Some(Reach { reason, reason_zh, ..reach })
    }

    /// Returns the proxies' gRPC endpoint if `is_grpc`, and otherwise their remoting endpoint.
    fn find_proxy_endpoint(&self, is_grpc: bool) -> Option<&Endpoint> {
        let mut proxies = self.services.iter().filter(|endpoint| endpoint.role == Role::Proxy);
        proxies.find(|endpoint| endpoint.is_grpc() == is_grpc)
    }
}

/// Returns how a client at `position` connects to `proxy`; `None` if the client is external and the proxy is not
/// exposed.
fn reach_via_proxy(proxy: &Endpoint, position: Position) -> Option<Reach> {
    let (host, port, name, reason) = if position.is_in_cluster() {
        (&proxy.fqdn, proxy.port, Some(cluster_dns_name(&proxy.fqdn, &proxy.pod)), reasons::VIA_PROXY_SERVICE)
    } else {
        let external = proxy.outside.as_ref()?;
        (&external.address, external.port, network_dns_name(external), reasons::PROXY_EXPOSED)
    };
    Some(Reach {
        // Clients use the proxy's address in place of the name server list.
        name_servers: vec![format!("{host}:{port}")],
        names: name.into_iter().collect(),
        connections: vec![Connection { role: Role::Proxy, pod: proxy.pod.clone(), host: host.clone(), port }],
        ..Reach::new(position, Verdict::Works, reason, None)
    })
}
