//! Finds Service connections that a change breaks. A Service is updated at once, but its Pods are replaced one by one.

use super::collector::{EffectCollector, Rank};
use super::comparison::Comparison;
use super::side::{Side, label};
use super::transition::Transition;
use super::{Effect, Severity};
use crate::analysis::discovery::{DiscoveredComponent, Service, ServicePort, Workload};
use crate::cluster::{Listener, Role};
use crate::collect::CollectOrdered;
use crate::diagnostic::msg;

/// Reports the Services whose connections the change breaks, and the client addresses that stop working.
pub(super) fn assess(comparison: &Comparison<'_>, transition: &mut Transition<'_>, collector: &mut EffectCollector) {
    for component in
        comparison.old.inventory.parts.iter().filter(|component| {
            matches!(component.role, Role::Broker | Role::NameServer | Role::Controller | Role::Proxy)
        })
    {
        let Some(workload) = comparison.old.inventory.workload(component) else { continue };
        let Some((new_workload, new_component)) = comparison
            .new_version_of(workload)
            .and_then(|new| Some((new, comparison.new.component(new, component.role)?)))
        else {
            continue;
        };
        for service in comparison.old.inventory.services_of(workload) {
            let ordinal = service.ordinal(workload).unwrap_or(0);
            let is_rejected = transition.rejected_workloads.contains(&new_workload.place.document);
            let route = ServiceRoute {
                comparison,
                service,
                workloads: [workload, new_workload],
                components: [component, new_component],
                ordinal,
                is_rejected,
            };
            if let Some(effect) = (ordinal < new_workload.count()).then(|| route.find_breakage()).flatten() {
                transition.broken_services.insert(service.place.document);
                collector.add(Rank::Direct, &label("Service", &service.identity.name), effect);
            }
        }
    }
    report_lost_addresses(comparison, transition, collector);
}

/// The index of the old version in an `[old, new]` array.
const OLD: usize = 0;
/// The index of the new version in an `[old, new]` array.
const NEW: usize = 1;

/// A Service of the old manifests and one server that it selects, before and after the change.
struct ServiceRoute<'a> {
    comparison: &'a Comparison<'a>,
    service: &'a Service,
    /// The server's old and new workload.
    workloads: [&'a Workload; 2],
    /// The server's old and new component.
    components: [&'a DiscoveredComponent; 2],
    /// The ordinal of the server's Pod.
    ordinal: u32,
    /// True if the API server rejects the new workload, so its Pods keep their old template.
    is_rejected: bool,
}

impl ServiceRoute<'_> {
    /// Returns the effect if the Service stops reaching the server, because of a removal, a selector or a port change.
    fn find_breakage(&self) -> Option<Effect> {
        let (comparison, service) = (self.comparison, self.service);
        let ([old, new], [component, _]) = (self.workloads, self.components);
        let is_advertised = component.role == Role::Broker
            && service.is_external()
            && service.ports.iter().any(|port| self.serves_clients(port));
        let Some(new_service) = comparison
            .new
            .find_matching_object(&service.identity)
            .and_then(|object| comparison.new.inventory.service_at(&object.place))
        else {
            let message = msg!(
                "Clients cannot reach the brokers if these Services are pruned: the brokers advertise them until they \
                 restart"
            );
            return is_advertised.then(|| Effect::new(Severity::Stop, message));
        };
        let is_relabelled = new_service.selector != service.selector || old.labels != new.labels;
        let selector_effect = is_relabelled.then(|| self.assess_selector_change(new_service, is_advertised)).flatten();
        let mut ports = service.ports.iter().filter(|port| !service.is_headless && self.serves_clients(port));
        selector_effect.or_else(|| ports.find_map(|port| self.assess_port_change(port, new_service)))
    }

    /// Returns the effect if the new selector fails to match the old Pods or the new Pods.
    /// `is_advertised` is true for an external Service through which clients reach a broker.
    fn assess_selector_change(&self, new_service: &Service, is_advertised: bool) -> Option<Effect> {
        let [component, _] = self.components;
        let is_used = is_advertised
            || matches!(component.role, Role::NameServer | Role::Proxy)
            || self.comparison.old.references().is_configured_host(&self.service.identity.name);
        let selects = |workload| {
            new_service.selects(workload) && new_service.ordinal(workload).is_none_or(|ordinal| ordinal == self.ordinal)
        };
        let [selects_old_pods, selects_new_pods] = self.workloads.map(selects);
        let effect = match (selects_old_pods, selects_new_pods) {
            (false, _) if self.is_rejected => {
                let message = msg!(
                    "These Services select no Pods: Kubernetes rejects the workload update, so the running Pods never \
                     get the new labels"
                );
                Effect::new(Severity::Unread, message)
                    .help(msg!("Keep the selectors, and keep the old labels when you add new ones"))
            }
            (_, false) if !self.is_rejected => Effect::new(
                Severity::Stop,
                msg!("These Services no longer select their server Pods, so connections through them fail"),
            ),
            (false, true) => Effect::new(
                Severity::Stop,
                msg!("The selectors of these Services change immediately, and match a Pod only after it restarts"),
            ),
            _ => return None,
        };
        // The severity is lower if no server or client is known to depend on the Service.
        Some(if is_used { effect } else { Effect { severity: Severity::Clients, ..effect } })
    }

    /// Returns the container port that a Service port targets in the `OLD` or the `NEW` Pods, as `side_index` selects.
    fn target_port(&self, side_index: usize, port: &ServicePort) -> Option<u16> {
        self.components.get(side_index)?.container.as_ref()?.target_port(port)
    }

    /// Returns whether the server accepts clients on `port`; `None` if its config is unknown. `side_index` selects the
    /// `OLD` or the `NEW` server.
    fn listens_on(&self, side_index: usize, port: Option<u16>) -> Option<bool> {
        let listeners = [self.comparison.old, self.comparison.new]
            .get(side_index)?
            .inventory
            .listen_ports(self.components.get(side_index)?, self.ordinal)?;
        Some(listeners.iter().any(|(listener, listening)| *listener != Listener::Metrics && Some(*listening) == port))
    }

    /// Returns true if the old server accepts clients on a Service port; false for a metrics port or an unused one.
    fn serves_clients(&self, port: &ServicePort) -> bool {
        self.listens_on(OLD, self.target_port(OLD, port)).unwrap_or_else(|| !is_metrics_port(port))
    }

    /// Returns the effect if clients can no longer reach the server through `port`, a port of the old Service.
    fn assess_port_change(&self, port: &ServicePort, new_service: &Service) -> Option<Effect> {
        let fails_until_restart = || {
            Effect::new(
                Severity::Stop,
                msg!(
                    "The ports of these Services change immediately: new connections to a server fail until it \
                     restarts with the new port"
                ),
            )
        };
        let is_broker = self.components.iter().all(|server| server.role == Role::Broker);
        let Some(new_port) = new_service.ports.iter().find(|other| other.port == port.port) else {
            // Removed ports of name servers and proxies are reported separately, as lost addresses.
            return (is_broker
                && (self.service.is_external()
                    || self.comparison.old.references().is_configured_host(&self.service.identity.name)))
            .then(fails_until_restart);
        };
        let is_node_port_changed =
            port.node_port.as_deref().zip(new_port.node_port.as_deref()).is_some_and(|(old, new)| old != new);
        if self.listens_on(NEW, self.target_port(NEW, new_port)) == Some(false)
            || (self.target_port(NEW, new_port).is_none() && self.target_port(OLD, port).is_some())
        {
            return Some(Effect::new(
                Severity::Stop,
                msg!("These Services forward to a port on which the server does not listen"),
            ));
        }
        let loses_external_address =
            is_broker && self.service.is_external() && (is_node_port_changed || !new_service.is_external());
        (loses_external_address
            || (self.target_port(OLD, new_port) != self.target_port(OLD, port)
                && self.listens_on(OLD, self.target_port(OLD, new_port)) == Some(false)))
        .then(fails_until_restart)
    }
}

/// An address that clients are configured with.
struct ClientAddress {
    /// The address as the plan prints it.
    text: String,
    /// The keys that identify the address, with the primary key first. The address keeps working if at least one of its
    /// keys is the primary key of an address in the new manifests.
    keys: Vec<String>,
    is_external: bool,
    /// The object index of the Service with this address; `None` for a DNS name of a headless Service.
    service: Option<usize>,
}

/// Returns every address through which clients can reach the servers of a role.
fn client_addresses(side: &Side<'_>, role: Role) -> Vec<ClientAddress> {
    let mut addresses = Vec::new();
    for (workload, _) in side.workloads_with_role(role).filter(|(workload, _)| workload.count() > 0) {
        let has_pod = |service: &&Service| service.ordinal(workload).is_none_or(|ordinal| ordinal < workload.count());
        for service in side.inventory.services_of(workload).filter(has_pod) {
            addresses.extend(if service.is_headless {
                headless_addresses(service, workload)
            } else {
                service_addresses(service)
            });
        }
    }
    addresses
}

/// Returns the DNS names of a headless Service and its Pods. The keys omit the port, which such a Service ignores.
fn headless_addresses(service: &Service, workload: &Workload) -> Vec<ClientAddress> {
    let name = &service.identity.name;
    let port = service.ports.first().map(|port| format!(":{}", port.port)).unwrap_or_default();
    let pods =
        (0..workload.pods()).filter(|_| workload.is_stateful()).map(|pod| format!("{}.{name}", workload.pod_name(pod)));
    let address = |host: String| ClientAddress {
        text: format!("{host}{port}"),
        keys: vec![host],
        is_external: false,
        service: None,
    };
    pods.chain([name.clone()]).map(address).collect()
}

/// Returns the in-cluster and external addresses of a Service that is not headless. Skips metrics ports.
fn service_addresses(service: &Service) -> Vec<ClientAddress> {
    let mut addresses = Vec::new();
    for port in service.ports.iter().filter(|port| !is_metrics_port(port)) {
        let internal = format!("{}:{}", service.identity.name, port.port);
        let external_keys = match (service.kind.as_str(), port.node_port.as_deref()) {
            ("LoadBalancer", _) => Some(vec![format!("LoadBalancer {internal}")]),
            // Add a second key with the Service name, because a manifest that omits `nodePort` keeps the assigned node
            // port.
            ("NodePort", number) => Some(
                number
                    .map(|number| format!("NodePort {number}"))
                    .into_iter()
                    .chain([format!("NodePort {internal}")])
                    .collect(),
            ),
            _ => None,
        };
        for (keys, is_external) in external_keys.map(|keys| (keys, true)).into_iter().chain([(vec![internal], false)]) {
            addresses.push(ClientAddress {
                text: keys.first().cloned().unwrap_or_default(),
                keys,
                is_external,
                service: Some(service.place.document),
            });
        }
    }
    addresses
}

fn is_metrics_port(port: &ServicePort) -> bool {
    port.name.as_deref().is_some_and(|name| name.contains("metrics"))
}

/// Reports the addresses of name servers and proxies that stop working.
fn report_lost_addresses(
    comparison: &Comparison<'_>,
    transition: &mut Transition<'_>,
    collector: &mut EffectCollector,
) {
    // Skip roles without remaining Pods: the `scaling` module reports those.
    let has_pods = |role: &Role| comparison.new.workloads_with_role(*role).any(|(workload, _)| workload.count() > 0);
    for role in [Role::NameServer, Role::Proxy].into_iter().filter(has_pods) {
        let new_primary_keys = client_addresses(comparison.new, role)
            .into_iter()
            .filter_map(|address| address.keys.into_iter().next())
            .collect_set();
        let old_addresses = client_addresses(comparison.old, role);
        for is_external in [false, true] {
            let old = old_addresses.iter().filter(|address| address.is_external == is_external);
            let (lost, working): (Vec<&ClientAddress>, Vec<_>) =
                old.partition(|address| !address.keys.iter().any(|key| new_primary_keys.contains(key)));
            let effect = match (working.is_empty(), is_external) {
                (true, true) => Effect::new(
                    Severity::Stop,
                    msg!("External clients can no longer connect: all of these addresses stop working"),
                ),
                (true, false) => Effect::new(
                    Severity::Stop,
                    msg!("Clients can no longer connect: all of these addresses stop working"),
                ),
                (false, _) => Effect::new(
                    Severity::Clients,
                    msg!("These addresses stop working, so clients that use them must be reconfigured"),
                ),
            };
            for address in lost {
                transition.broken_services.extend(address.service);
                collector.add(
                    Rank::Direct,
                    &address.text,
                    effect.clone().help(msg!("Run `rmq addresses` to list the new addresses")),
                );
            }
        }
    }
}
