//! The connection requirements of clients that use a proxy instead of connecting to the brokers.

use super::position::{named, of_service};
use super::{Access, Connection, Endpoint, Position, Reach, Verdict, reasons};
use crate::cluster::Role;
use crate::i18n::Said;

impl Access {
    /// Returns the requirements of a gRPC client at a position. Only proxies support gRPC.
    pub fn reach_by_grpc(&self, position: Position) -> Reach {
        let refused = |reason: Said, remedy: Said| Reach::new(position, Verdict::Fails, reason, Some(remedy));
        let Some(proxy) = self.proxy(true) else { return refused(reasons::NO_PROXY, reasons::HAVE_PROXIES) };
        through(proxy, position).unwrap_or_else(|| refused(reasons::PROXIES_INSIDE, reasons::OPEN_PROXIES))
    }

    /// Returns the requirements of a remoting client that uses a proxy; `None` if no proxy is reachable.
    pub(crate) fn reach_by_proxy(&self, position: Position) -> Option<Reach> {
        let reach = through(self.proxy(false)?, position)?;
        let Said(reason, reason_zh) = reasons::ONLY_PROXIES;
        Some(Reach { reason, reason_zh, ..reach })
    }

    fn proxy(&self, is_grpc: bool) -> Option<&Endpoint> {
        let mut proxies = self.services.iter().filter(|endpoint| endpoint.role == Role::Proxy);
        proxies.find(|endpoint| endpoint.is_grpc() == is_grpc)
    }
}

fn through(proxy: &Endpoint, position: Position) -> Option<Reach> {
    let (host, port, name, reason) = match &proxy.outside {
        _ if position.is_in_cluster() => {
            (&proxy.fqdn, proxy.port, Some(of_service(&proxy.fqdn, &proxy.pod)), reasons::ANY_PROXY)
        }
        Some(outside) => (&outside.address, outside.port, named(outside), reasons::ANY_WAY),
        None => return None,
    };
    Some(Reach {
        name_servers: vec![format!("{host}:{port}")],
        names: name.into_iter().collect(),
        connections: vec![Connection { role: Role::Proxy, pod: proxy.pod.clone(), host: host.clone(), port }],
        ..Reach::new(position, Verdict::Works, reason, None)
    })
}
