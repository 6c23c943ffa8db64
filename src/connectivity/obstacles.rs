//! Finds the obstacles that block, or may block, clients. Each client location is checked separately: same namespace,
//! other namespace, other cluster and external.

use std::net::IpAddr;

use super::connections::{BlockedConnection, cut_off_workloads};
use super::peers::{Link, Peers};
use super::policy::{Decision, Peer, Pod, Policies};
use super::reasons;
use super::route::{AdvertisedHost, ExternalRoute, RouteKind, is_host};
use super::topology::{ClusterDnsName, Topology};
use crate::clients::connectivity::{AllowedSource, Obstacle, ObstacleEffect, ObstacleReason, RouteObstacles};
use crate::cluster::reach::Position;
use crate::cluster::{Listener, Role};
use crate::discovery::Service;
use crate::discovery::server::Server;
use crate::k8s::documents::Identity;

/// The result of a reachability check: the obstacle that clients hit, or `None` if the check passes.
pub(super) type CheckResult = Option<Obstacle>;

/// The network path from a client to a Pod.
enum Hop<'a> {
    /// The client connects to the Pod IP.
    Direct,
    /// The client uses the name of a headless Service, which resolves to all its Pods.
    Headless(&'a Service),
    ClusterIp(&'a Service),
    Exposed(ExternalRoute<'a>),
    /// The Pod is not exposed to these clients. This is not an obstacle, because `Access` already lists no endpoint.
    NotExposed,
}

/// Finds what prevents clients in a given location from reaching the servers.
pub(super) struct ReachabilityChecker<'t, 'a> {
    topology: &'t Topology<'a>,
    policies: &'t Policies,
    has_exposed_broker: bool,
    /// The obstacle, if any, that affects every client, such as brokers that cannot reach their name servers.
    cluster_obstacle: CheckResult,
    /// The obstacle, if any, that prevents proxies from reaching name servers and brokers.
    proxy_obstacle: CheckResult,
}

/// Creates an obstacle that is certain to block clients. `object` is the Kubernetes object that causes it.
pub(super) fn blocked_by(reason: ObstacleReason, object: &Identity) -> Obstacle {
    Obstacle { effect: ObstacleEffect::Blocks, reason, objects: vec![object.to_string()] }
}

/// Like `blocked_by`, but the effect on clients is unknown.
pub(super) fn maybe_blocked_by(reason: ObstacleReason, object: &Identity) -> Obstacle {
    Obstacle { effect: ObstacleEffect::Unknown, ..blocked_by(reason, object) }
}

/// Combines checks that must all pass, and returns the worst obstacle.
pub(super) fn combine_checks(checks: impl IntoIterator<Item = CheckResult>) -> CheckResult {
    checks.into_iter().flatten().reduce(Obstacle::merge_worst)
}

/// Returns the worst obstacle among the Pods of one role. `Blocks` becomes `BlocksSome` unless every Pod is blocked.
fn combine_pod_checks(checks: impl Iterator<Item = CheckResult>) -> CheckResult {
    let mut has_unblocked_pod = false;
    let worst = combine_checks(checks.inspect(|check| {
        has_unblocked_pod |= check.as_ref().is_none_or(|obstacle| obstacle.effect != ObstacleEffect::Blocks);
    }))?;
    Some(if has_unblocked_pod && worst.effect == ObstacleEffect::Blocks {
        Obstacle { effect: ObstacleEffect::BlocksSome, ..worst }
    } else {
        worst
    })
}

fn with_destination(mut obstacle: Obstacle, connection: &BlockedConnection) -> Obstacle {
    obstacle.objects.push(format!("{}:{}", connection.to, connection.port));
    obstacle
}

/// Checks that masters can be elected, and that the replicas for which they wait can connect.
fn check_write_path(topology: &Topology<'_>, peers: &Peers, blocked: &[BlockedConnection]) -> CheckResult {
    let [to_controllers, to_brokers] = [Role::Controller, Role::Broker].map(|role| {
        blocked.iter().find(|denied| denied.is_certain && denied.from_role == Role::Broker && denied.to_role == role)
    });
    let mut checks = Vec::new();
    for (index, broker) in topology.servers.iter().enumerate() {
        if broker.role != Role::Broker || (broker.is_slave() && !broker.has_master_election()) {
            continue;
        }
        let (reason, denied) =
            if to_controllers.is_some() && peers.outgoing.get(&(index, Role::Controller)) == Some(&Link::Broken) {
                (reasons::NO_ELECTION, to_controllers)
            } else if peers.incoming.get(&(index, Role::Broker)) == Some(&Link::Broken) && broker.needs_replica() {
                (reasons::NO_REPLICATION, to_brokers)
            } else {
                checks.push(None);
                continue;
            };
        checks.push(Some(match denied {
            Some(connection) => with_destination(blocked_by(reason, &connection.policy), connection),
            None => blocked_by(reason, &broker.workload.identity),
        }));
    }
    combine_pod_checks(checks.into_iter())
}

impl<'t, 'a> ReachabilityChecker<'t, 'a> {
    /// Runs the checks that do not depend on the client's location: those for the whole cluster, and for the proxies.
    pub(super) fn new(topology: &'t Topology<'a>, policies: &'t Policies, blocked: &[BlockedConnection]) -> Self {
        let has_exposed_broker = topology
            .servers_with_role(Role::Broker)
            .any(|broker| topology.external_route(broker, Listener::Main).is_some());
        let mut checker = Self { topology, policies, has_exposed_broker, cluster_obstacle: None, proxy_obstacle: None };
        let check_outgoing = |roles: &[Role]| {
            let outgoing = blocked.iter().filter(|connection| roles.contains(&connection.from_role));
            combine_checks(outgoing.map(|connection| {
                let reason = if connection.is_certain {
                    reasons::POLICY_DENIES_COMPONENTS
                } else {
                    reasons::POLICY_BETWEEN_COMPONENTS
                };
                Some(with_destination(maybe_blocked_by(reason, &connection.policy), connection))
            }))
        };
        let check_name_servers = |role: Role| {
            let cut_off = cut_off_workloads(topology, blocked, role, Role::NameServer);
            combine_pod_checks(topology.servers_with_role(role).map(|server| {
                let policy = cut_off.get(&server.workload.identity);
                combine_checks([
                    topology.check_name_server_list(server),
                    policy.map(|policy| blocked_by(reasons::POLICY_BLOCKS_NAME_SERVERS, policy)),
                ])
            }))
        };
        let cluster_obstacle = combine_checks([
            topology.check_running(Role::Broker),
            topology.check_running(Role::NameServer),
            topology
                .check_running(Role::Controller)
                .map(|obstacle| Obstacle { effect: ObstacleEffect::Unknown, ..obstacle }),
            check_name_servers(Role::Broker),
            combine_pod_checks(
                topology.servers_with_role(Role::Broker).map(|broker| topology.check_controller_list(broker)),
            ),
            check_write_path(topology, &Peers::new(topology, policies), blocked),
            topology.check_unique_addresses(),
            check_outgoing(&[Role::Broker, Role::NameServer, Role::Controller]),
            topology
                .inventory
                .unsure
                .iter()
                .find(|container| container.may_be_server())
                .map(|container| maybe_blocked_by(reasons::UNKNOWN_WORKLOAD, &container.identity)),
        ]);
        let broker_address_obstacle = combine_pod_checks(topology.servers_with_role(Role::Broker).map(|broker| {
            match checker.resolve_hop(broker, Listener::Main, Position::SameNamespace) {
                Ok(hop) => checker.check_service(broker, &hop, Position::SameNamespace.is_in_cluster()),
                Err(obstacle) => Some(obstacle),
            }
        }));
        let cut_off_proxies = cut_off_workloads(topology, blocked, Role::Proxy, Role::Broker);
        let proxy_policy_obstacle = combine_pod_checks(topology.servers_with_role(Role::Proxy).map(|proxy| {
            let policy = cut_off_proxies.get(&proxy.workload.identity);
            policy.map(|policy| blocked_by(reasons::POLICY_BLOCKS_BROKERS, policy))
        }));
        let proxy_obstacle = combine_checks([
            topology.check_running(Role::Proxy),
            check_name_servers(Role::Proxy),
            proxy_policy_obstacle,
            broker_address_obstacle,
            check_outgoing(&[Role::Proxy]),
        ]);
        (checker.cluster_obstacle, checker.proxy_obstacle) = (cluster_obstacle, proxy_obstacle);
        checker
    }

    /// Returns the obstacles for a client at `position` on each route: direct to brokers, proxy remoting and proxy
    /// gRPC.
    pub(super) fn obstacles_from(&self, position: Position) -> RouteObstacles {
        let check_role = |role: Role, listener| {
            let servers = self.topology.servers_with_role(role);
            combine_pod_checks(servers.map(|server| self.check_connection(server, listener, position)))
        };
        let no_name_server = match self.topology.servers_with_role(Role::Broker).next() {
            Some(broker) if !self.topology.has_name_servers => {
                Some(maybe_blocked_by(reasons::NO_NAME_SERVER, &broker.workload.identity))
            }
            _ => None,
        };
        let through_proxies = |listener| {
            combine_checks([
                check_role(Role::Proxy, listener),
                self.cluster_obstacle.clone(),
                self.proxy_obstacle.clone(),
            ])
        };
        RouteObstacles {
            brokers: combine_checks([
                check_role(Role::Broker, Listener::Main),
                check_role(Role::NameServer, Listener::Main),
                self.cluster_obstacle.clone(),
                no_name_server,
            ]),
            remoting: through_proxies(Listener::Main),
            grpc: through_proxies(Listener::Grpc),
        }
    }

    /// Checks the Service and the NetworkPolicies between a client at `position` and one listener of a server.
    fn check_connection(&self, server: &Server<'a>, listener: Listener, position: Position) -> CheckResult {
        let port = server.port(listener);
        match self.resolve_hop(server, listener, position) {
            Ok(Hop::NotExposed) => None,
            Ok(hop) => combine_checks([
                self.check_service(server, &hop, position.is_in_cluster()),
                self.check_network_policies(server, port, &hop, position),
            ]),
            // The route is unknown or broken, but a NetworkPolicy that denies every route is still reported.
            Err(obstacle) => {
                let hop = Hop::Exposed(ExternalRoute { kind: RouteKind::NodePort, service: None, port });
                combine_checks([Some(obstacle), self.check_network_policies(server, port, &hop, position)])
            }
        }
    }

    /// Returns the network path from a client at `position` to a listener, or the obstacle if no path is known to work.
    fn resolve_hop(&self, server: &Server<'a>, listener: Listener, position: Position) -> Result<Hop<'a>, Obstacle> {
        let identity = &server.workload.identity;
        if server.binds_loopback() {
            return Err(blocked_by(reasons::BINDS_LOOPBACK, identity));
        }
        let is_broker = server.role == Role::Broker;
        let reason = if is_broker { reasons::UNKNOWN_ADDRESS } else { reasons::UNKNOWN_PORT };
        let port = server.port(listener).ok_or_else(|| maybe_blocked_by(reason, identity))?;
        let external = self.topology.external_route(server, listener);
        if is_broker {
            return self.resolve_broker_hop(server, port, external, position);
        }
        if !position.is_in_cluster() {
            return Ok(external.map_or(Hop::NotExposed, Hop::Exposed));
        }
        match self.topology.internal_route(server, port) {
            Some(route) if route.is_pod_name => Ok(Hop::Direct),
            Some(route) if route.service.is_headless => Ok(Hop::Headless(route.service)),
            Some(route) => Ok(Hop::ClusterIp(route.service)),
            None => Err(match server.services.first() {
                Some(service) => blocked_by(reasons::WRONG_TARGET_PORT, &service.identity),
                None if self.topology.has_services() && external.is_none() => blocked_by(reasons::NO_SERVICE, identity),
                None => maybe_blocked_by(reasons::NO_SERVICE, identity),
            }),
        }
    }

    /// Returns the network path to a broker's advertised address. `external` is the broker's external route, if any.
    fn resolve_broker_hop(
        &self,
        broker: &Server<'a>,
        port: u16,
        external: Option<ExternalRoute<'a>>,
        position: Position,
    ) -> Result<Hop<'a>, Obstacle> {
        let identity = &broker.workload.identity;
        match (self.topology.advertised_host(broker), external) {
            (AdvertisedHost::Unknown, _) => Err(maybe_blocked_by(reasons::UNKNOWN_ADDRESS, identity)),
            (AdvertisedHost::External(host), _) if !is_routable(&host) => {
                Err(blocked_by(reasons::INVALID_ADDRESS, identity))
            }
            (AdvertisedHost::PodIp, _) if position.is_in_cluster() => Ok(Hop::Direct),
            (AdvertisedHost::Cluster(_, name), _) if name.resolves_from(position) => {
                self.resolve_dns_hop(broker, port, &name)
            }
            (_, Some(route)) => Ok(Hop::Exposed(route)),
            (AdvertisedHost::Cluster(..), None) if position.is_in_cluster() => {
                Err(blocked_by(reasons::NAME_WITHOUT_NAMESPACE, identity))
            }
            (AdvertisedHost::PodIp | AdvertisedHost::Cluster(..), None) if self.has_exposed_broker => {
                Err(blocked_by(reasons::INTERNAL_ADDRESS, identity))
            }
            (AdvertisedHost::PodIp | AdvertisedHost::Cluster(..), None) => Ok(Hop::NotExposed),
            (AdvertisedHost::External(host), None) => {
                // The advertised host can be the cluster IP of one of the broker's Services.
                let has_ip = |service: &&&Service| {
                    self.topology.service_spec_field(service, "clusterIP").and_then(|ip| ip.as_str()) == Some(&host)
                };
                if let Some(service) = broker.services.iter().find(has_ip) {
                    let name = ClusterDnsName { service: Some(service), pod: None, namespace: None };
                    return if position.is_in_cluster() {
                        self.resolve_dns_hop(broker, port, &name)
                    } else {
                        Ok(Hop::NotExposed)
                    };
                }
                Err(match broker.services.iter().find(|service| service.external_exposure().is_some()) {
                    Some(service) => blocked_by(reasons::WRONG_EXTERNAL_PORT, &service.identity),
                    None if position.is_in_cluster() => maybe_blocked_by(reasons::NOT_EXPOSED, identity),
                    None => blocked_by(reasons::NOT_EXPOSED, identity),
                })
            }
        }
    }

    /// Returns the network path to a broker's advertised in-cluster DNS name. Fails if the name may not reach the
    /// broker.
    fn resolve_dns_hop(&self, broker: &Server<'a>, port: u16, name: &ClusterDnsName<'a>) -> Result<Hop<'a>, Obstacle> {
        let identity = &broker.workload.identity;
        let Some(service) = name.service.filter(|service| !service.selector.is_empty()) else {
            let is_missing = name.service.is_none() && self.topology.has_services();
            let new_obstacle = if is_missing { blocked_by } else { maybe_blocked_by };
            return Err(new_obstacle(reasons::UNRESOLVED_NAME, identity));
        };
        // If the DNS name includes a Pod, it must be this broker's Pod, under its governing Service.
        let is_governing = broker.workload.service_name.as_deref() == Some(&service.identity.name);
        let matches_pod = match (&name.pod, broker.pod_name()) {
            (Some(named_pod), Some(own_pod)) => *named_pod == own_pod && is_governing,
            _ => true,
        };
        let selects_broker = broker.services.iter().any(|selecting| selecting.place == service.place);
        if !(matches_pod && selects_broker) {
            return Err(blocked_by(reasons::UNRESOLVED_NAME, &service.identity));
        }
        if name.pod.is_some() && !service.is_headless {
            return Err(maybe_blocked_by(reasons::NOT_HEADLESS, &service.identity));
        }
        if service.is_headless {
            return Ok(if name.pod.is_some() { Hop::Direct } else { Hop::Headless(service) });
        }
        let has_port = self.topology.service_ports(service, broker, port).iter().any(|mapped| mapped.port == port);
        if has_port {
            Ok(Hop::ClusterIp(service))
        } else {
            Err(blocked_by(reasons::WRONG_TARGET_PORT, &service.identity))
        }
    }

    /// Checks the traffic policies, source ranges and backends of the Service that a connection goes through.
    fn check_service(&self, server: &Server<'a>, hop: &Hop<'a>, is_in_cluster: bool) -> CheckResult {
        // A `DaemonSet` has a Pod on every node, so a `Local` traffic policy does not affect it.
        let is_daemon_set = server.workload.identity.kind == "DaemonSet";
        let (service, route) = match hop {
            Hop::Headless(service) | Hop::ClusterIp(service) => (*service, None),
            Hop::Exposed(route) => (route.service?, Some(route)),
            Hop::Direct | Hop::NotExposed => return None,
        };
        let is_local = |policy| !is_daemon_set && self.topology.is_traffic_policy_local(service, policy);
        let risk_if = |is_affected: bool, reason| is_affected.then(|| maybe_blocked_by(reason, &service.identity));
        let route_check = match route.map(|route| route.kind) {
            None => risk_if(!service.is_headless && is_local("internalTrafficPolicy"), reasons::INTERNAL_TRAFFIC_LOCAL),
            // A broker that is pinned to a node advertises that node, so `externalTrafficPolicy` does not matter.
            Some(RouteKind::NodePort) if server.role == Role::Broker && server.is_pinned() => None,
            Some(RouteKind::NodePort) => risk_if(is_local("externalTrafficPolicy"), reasons::EXTERNAL_TRAFFIC_LOCAL),
            Some(RouteKind::LoadBalancer) => self.check_source_ranges(service, is_in_cluster),
            Some(RouteKind::Host | RouteKind::ExternalIp) => None,
        };
        let service_ip = route.and_then(|route| self.topology.assigned_ip(route));
        // A broker that advertises an IP address must advertise that of its Service.
        let is_ip_mismatch = match (self.topology.advertised_host(server), service_ip) {
            (AdvertisedHost::External(host), Some(ip)) => {
                server.role == Role::Broker && host.parse::<IpAddr>().is_ok() && host != ip
            }
            _ => false,
        };
        combine_checks([
            route_check,
            risk_if(is_ip_mismatch, reasons::BROKER_IP_MISMATCH),
            risk_if(self.has_other_backends(server, service), reasons::SELECTS_OTHER_PODS),
        ])
    }

    /// Checks whether `loadBalancerSourceRanges` restricts clients. For in-cluster clients, the effect is unknown.
    fn check_source_ranges(&self, service: &Service, is_in_cluster: bool) -> CheckResult {
        let ranges = self.topology.source_ranges(service);
        if ranges.is_empty() {
            return None;
        }
        if is_in_cluster {
            return Some(maybe_blocked_by(reasons::SOURCE_RANGES_FOR_PODS, &service.identity));
        }
        let sources = ranges.into_iter().map(|cidr| AllowedSource::Cidr { cidr, except: Vec::new() }).collect();
        Some(Obstacle {
            effect: ObstacleEffect::OnlyFrom(sources),
            ..maybe_blocked_by(reasons::SOURCE_RANGES_RESTRICT, &service.identity)
        })
    }

    /// Returns true if `service` also selects a Pod that cannot replace `server`. No Pod can replace a broker. For
    /// other servers, any Pod with the same role can.
    fn has_other_backends(&self, server: &Server<'a>, service: &'a Service) -> bool {
        let mut ports = server.ports().iter().flat_map(|(_, port)| self.topology.service_ports(service, server, *port));
        let service_port = if service.is_headless { None } else { ports.next() };
        self.topology.backends(service).any(|other| {
            let is_same_pod = other.component.workload == server.component.workload && other.ordinal == server.ordinal;
            let has_same_role =
                self.topology.inventory.components_of(other.workload).any(|component| component.role == server.role);
            let can_replace_server = is_same_pod || (has_same_role && server.role != Role::Broker);
            // A Pod without the named target port is not an endpoint.
            let is_endpoint = service_port.is_none_or(|port| other.target_port(port).is_some());
            is_endpoint && !can_replace_server
        })
    }

    /// Checks that NetworkPolicies let a client at `position` reach `port`. The source address that the Pod sees
    /// depends on `hop`: a node port or load balancer may replace it with its own.
    fn check_network_policies(
        &self,
        server: &Server<'a>,
        port: Option<u16>,
        hop: &Hop<'a>,
        position: Position,
    ) -> CheckResult {
        if self.policies.is_empty() {
            return None;
        }
        let pod = Pod::new(server);
        let ingress_from = |peer| self.policies.decide_ingress(&pod, peer, port);
        let route = if let Hop::Exposed(route) = hop { Some(route) } else { None };
        let client = if position == Position::SameNamespace { Peer::SameNamespace } else { Peer::OtherNamespace };
        let preserves_source_ip = |route: &ExternalRoute<'_>| {
            route.kind == RouteKind::Host
                || route
                    .service
                    .is_some_and(|service| self.topology.is_traffic_policy_local(service, "externalTrafficPolicy"))
        };
        let mut decision = match route {
            None => ingress_from(client),
            Some(_) if position.is_in_cluster() => ingress_from(client).merge_alternative(&ingress_from(Peer::Address)),
            Some(route) if preserves_source_ip(route) => ingress_from(Peer::External),
            Some(_) => ingress_from(Peer::Address),
        };
        if position == Position::SameNamespace {
            decision = decision.and(self.policies.decide_client_egress(&pod, port));
        }
        match decision {
            Decision::Allowed => None,
            Decision::Restricted(policy, sources) => Some(Obstacle {
                effect: ObstacleEffect::OnlyFrom(sources),
                ..maybe_blocked_by(reasons::POLICY_RESTRICTS, policy)
            }),
            Decision::Unknown(policy) => Some(maybe_blocked_by(reasons::POLICY_MAY_DENY, policy)),
            Decision::Denied(policy) => Some(blocked_by(reasons::POLICY_DENIES, policy)),
        }
    }
}

/// Returns false for a loopback, unspecified or malformed host, which no other machine can connect to.
pub(super) fn is_routable(host: &str) -> bool {
    match host.parse::<IpAddr>() {
        Ok(address) => !address.is_loopback() && !address.is_unspecified(),
        Err(_) => is_host(host) && host != "localhost" && !host.contains(':'),
    }
}
