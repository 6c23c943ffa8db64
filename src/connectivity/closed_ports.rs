//! Finds the client-facing ports that NetworkPolicies block for every client, wherever it runs.

use super::policy::{Decision, Peer, Pod, Policies};
use super::topology::Topology;
use crate::cluster::{Listener, Role};
use crate::discovery::Program;
use crate::discovery::server::Server;
use crate::k8s::documents::Identity;

/// A server port that no NetworkPolicy ingress rule allows.
pub(crate) struct ClosedPort {
    pub(crate) role: Role,
    pub(crate) port: u16,
    /// A policy that isolates the Pod.
    pub(crate) policy: Identity,
}

/// Returns the client ports of every server that NetworkPolicies close to all clients.
pub(super) fn find_all(topology: &Topology<'_>, policies: &Policies) -> Vec<ClosedPort> {
    topology.servers.iter().filter_map(|server| closed_server_ports(topology, policies, server)).flatten().collect()
}

/// Returns a server's client ports if NetworkPolicies block all of them. Returns `None` if any of these ports is open
/// or unknown, or if clients need not connect to this server.
fn closed_server_ports(topology: &Topology<'_>, policies: &Policies, server: &Server<'_>) -> Option<Vec<ClosedPort>> {
    let mut components = topology.inventory.components_of(server.workload);
    let has_proxy = components.any(|component| {
        component.role == Role::Proxy || component.program().is_some_and(Program::is_broker_with_proxy)
    });
    let listeners: &[Listener] = match server.role {
        Role::Proxy => &[Listener::Main, Listener::Grpc],
        // A name server or broker with a proxy in its Pod is skipped: clients can connect to that proxy instead.
        Role::NameServer | Role::Broker if !has_proxy => &[Listener::Main],
        Role::Console if topology.inventory.ingress_to(server.workload).is_some() => &[Listener::Main],
        _ => return None,
    };
    let pod = Pod::new(server);
    // With `proxiesOnly`, `rmq` closes name servers and brokers to clients on purpose.
    let proxy = topology.servers_with_role(Role::Proxy).next();
    if matches!(server.role, Role::NameServer | Role::Broker) && proxy.is_some() && topology.is_rendered(server) {
        return None;
    }
    let closed = |listener: &Listener| {
        let port = server.port(*listener)?;
        let peers = [Peer::SameNamespace, Peer::OtherNamespace, Peer::External];
        let [Decision::Denied(policy), Decision::Denied(_), Decision::Denied(_)] =
            peers.map(|peer| policies.decide_ingress(&pod, peer, Some(port)))
        else {
            return None;
        };
        Some(ClosedPort { role: server.role, port, policy: policy.clone() })
    };
    listeners.iter().map(closed).collect()
}
