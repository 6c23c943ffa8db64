//! Derives from manifests how clients connect, and what stops them.
//!
//! Values are rendered to manifests first, so that values and their manifests get the same answer.
//!
//! **Invariant:** a verdict is certain only if every hop was checked. Missing information makes it uncertain.

mod access;
mod closed_ports;
mod clusters;
mod components;
mod connections;
mod endpoints;
mod obstacles;
mod policy;
mod reasons;
mod route;
mod server;
#[cfg(test)]
mod tests;
mod topology;
mod values;

pub(crate) use closed_ports::ClosedPort;
pub(crate) use connections::BlockedConnection;
pub(crate) use policy::DNS_PORT;

use crate::analysis::discovery::Inventory;
use crate::clients::connectivity::{
    Assumptions, CLIENT_POSITIONS, Connectivity, Obstacle, ObstacleEffect, RouteObstacles,
};
use crate::cluster::Role;
use crate::cluster::reach::{Access, Reach};
use crate::yaml::Node;
use obstacles::Checks;
use policy::Policies;
use topology::Topology;

/// Returns how clients connect; `None` if there is no broker.
///
/// `trees` are the parsed documents, indexed by `ObjectPath::document`. `namespace` applies to objects without one.
pub(crate) fn connectivity(inventory: &Inventory, trees: &[Node], namespace: Option<&str>) -> Option<Connectivity> {
    let topology = Topology::new(inventory, trees);
    let (access, assumptions) = access::build(&topology, namespace)?;
    let policies = Policies::new(trees, topology.servers.len());
    let checks = Checks::new(&topology, &policies, &connections::find_blocked(&topology, &policies));
    Some(Connectivity {
        access,
        obstacles: CLIENT_POSITIONS.map(|position| checks.obstacles_from(position)),
        assumptions,
    })
}

/// Returns the workload indexes of each independent cluster. Empty unless there are several clusters.
pub(crate) fn clusters(inventory: &Inventory, trees: &[Node]) -> Vec<Vec<usize>> {
    if inventory.parts.iter().filter(|component| component.role == Role::NameServer).count() < 2 {
        return Vec::new();
    }
    clusters::split(&Topology::new(inventory, trees))
}

/// Returns the addresses alone, without checking the routes to them.
pub(crate) fn access(inventory: &Inventory, trees: &[Node], namespace: Option<&str>) -> Option<Access> {
    access::build(&Topology::new(inventory, trees), namespace).map(|(access, _)| access)
}

/// Returns how clients connect to a cluster that values declare.
///
/// `rendered` comes from the cluster's manifests, if they render. `unpatched` comes from the manifests before patches.
pub(crate) fn for_values(declared: Access, rendered: Option<Connectivity>, unpatched: Option<Access>) -> Connectivity {
    let Some(rendered) = rendered else {
        let unknown =
            || Some(Obstacle { effect: ObstacleEffect::Unknown, reason: reasons::NOT_RENDERED, objects: Vec::new() });
        let obstacles =
            CLIENT_POSITIONS.map(|_| RouteObstacles { brokers: unknown(), remoting: unknown(), grpc: unknown() });
        return Connectivity { access: declared, obstacles, assumptions: Assumptions::default() };
    };
    let unpatched = unpatched.unwrap_or_else(|| rendered.access.clone());
    // The assumptions point into the rendered manifests, which users do not see, so their locations are removed.
    let security = rendered.assumptions.security.iter().map(|finding| finding.clone().at(None)).collect();
    let assumptions = Assumptions { security, ..Assumptions::default() };
    Connectivity {
        access: values::merge(declared, &unpatched, rendered.access),
        obstacles: rendered.obstacles,
        assumptions,
    }
}

/// Returns what `rmq addresses --from` answers for each position; `None` if there is no broker.
pub(crate) fn reachability_by_position(inventory: &Inventory, trees: &[Node]) -> Option<Vec<Reach>> {
    let connectivity = connectivity(inventory, trees, None)?;
    Some(CLIENT_POSITIONS.map(|position| connectivity.answer(position).reach).into())
}

/// Returns the connections between RocketMQ's components that the NetworkPolicies in the input deny, or may deny.
pub(crate) fn blocked_connections(inventory: &Inventory, trees: &[Node]) -> Vec<BlockedConnection> {
    let topology = Topology::new(inventory, trees);
    connections::find_blocked(&topology, &Policies::new(trees, topology.servers.len()))
}

/// Returns what [`blocked_connections`] returns, and the ports that are closed to all clients.
pub(crate) fn denied_traffic(inventory: &Inventory, trees: &[Node]) -> (Vec<BlockedConnection>, Vec<ClosedPort>) {
    let topology = Topology::new(inventory, trees);
    let policies = Policies::new(trees, topology.servers.len());
    (connections::find_blocked(&topology, &policies), closed_ports::find_all(&topology, &policies))
}
