//! Finds Service connections that a change breaks. A Service is updated at once, but its Pods are replaced one by one.

use std::collections::BTreeSet;

use super::collector::{EffectCollector, Rank};
use super::comparison::Comparison;
use super::side::{Side, label};
use super::transition::Transition;
use super::{Effect, Severity};
use crate::cluster::{Role, naming};
use crate::diagnostic::msg;
use crate::discovery::server::Server;
use crate::discovery::{Service, ServicePort, Workload};

/// Reports the Services whose connections the change breaks, and the client addresses that stop working.
pub(super) fn assess(comparison: &Comparison<'_>, transition: &mut Transition<'_>, collector: &mut EffectCollector) {
    for component in &comparison.old.inventory.parts {
        if !matches!(component.role, Role::Broker | Role::NameServer | Role::Controller | Role::Proxy) {
            continue;
        }
        let Some(workload) = comparison.old.inventory.workload(component) else { continue };
        let Some(new_workload) = comparison.new_version_of(workload) else { continue };
        let Some(new_component) = comparison.new.component(new_workload, component.role) else { continue };
        let is_rejected = transition.rejected_workloads.contains(&new_workload.place.document);
        for service in comparison.old.inventory.services_of(workload) {
            let ordinal = service.ordinal(workload).unwrap_or(0);
            let is_pod_removed = ordinal >= new_workload.count();
            if is_pod_removed {
                continue;
            }
            let old = Server::new(&comparison.old.inventory, component, workload, ordinal);
            let new = Server::new(&comparison.new.inventory, new_component, new_workload, ordinal);
            let route = ServiceRoute { service, old, new, comparison, is_rejected };
            if let Some(effect) = route.find_breakage() {
                transition.broken_services.insert(service.place.document);
                collector.add(Rank::Direct, &label("Service", &service.identity.name), effect);
            }
        }
    }
    report_lost_addresses(comparison, transition, collector);
}

/// A Service of the old manifests and one server that it selects, before and after the change.
struct ServiceRoute<'a> {
    service: &'a Service,
    old: Server<'a>,
    new: Server<'a>,
    comparison: &'a Comparison<'a>,
    /// True if the API server rejects the new workload, so its Pods keep their old template.
    is_rejected: bool,
}

impl ServiceRoute<'_> {
    /// Returns the effect if the Service stops reaching the server, because of a removal, a selector or a port change.
    fn find_breakage(&self) -> Option<Effect> {
        let service = self.service;
        let is_advertised = self.old.component.role == Role::Broker
            && service.is_external()
            && service.ports.iter().any(|port| self.serves_clients(port));
        let new_object = self.comparison.new.find_matching_object(&service.identity);
        let Some(new_service) = new_object.and_then(|object| self.comparison.new.inventory.service_at(&object.place))
        else {
            let message = msg!(
                "Clients cannot reach the brokers if these Services are pruned: the brokers advertise them until they \
                 restart"
            );
            return is_advertised.then(|| Effect::new(Severity::Outage, message));
        };
        let is_relabelled =
            new_service.selector != service.selector || self.old.workload.labels != self.new.workload.labels;
        if is_relabelled && let Some(effect) = self.assess_selector_change(new_service, is_advertised) {
            return Some(effect);
        }
        if service.is_headless {
            return None;
        }
        let mut client_ports = service.ports.iter().filter(|port| self.serves_clients(port));
        client_ports.find_map(|port| self.assess_port_change(port, new_service))
    }

    /// Returns the effect if the new selector fails to match the old Pods or the new Pods.
    /// `is_advertised` is true for an external Service through which clients reach a broker.
    fn assess_selector_change(&self, new_service: &Service, is_advertised: bool) -> Option<Effect> {
        let is_used = is_advertised
            || matches!(self.old.component.role, Role::NameServer | Role::Proxy)
            || self.is_service_in_config();
        let selects = |workload| {
            new_service.selects(workload)
                && new_service.ordinal(workload).is_none_or(|ordinal| ordinal == self.old.ordinal)
        };
        let [selects_old_pods, selects_new_pods] = [self.old.workload, self.new.workload].map(selects);
        let effect = if self.is_rejected {
            // The old Pods keep running, so the labels of the new Pods do not matter.
            if selects_old_pods {
                return None;
            }
            let message = msg!(
                "These Services select no Pods: Kubernetes rejects the workload update, so the running Pods never \
                 get the new labels"
            );
            Effect::new(Severity::Unreadable, message)
                .help(msg!("Keep the selectors, and keep the old labels when you add new ones"))
        } else {
            let message = match (selects_old_pods, selects_new_pods) {
                (true, true) => return None,
                (_, false) => {
                    msg!("These Services no longer select their server Pods, so connections through them fail")
                }
                (false, true) => {
                    msg!("The selectors of these Services change immediately, and match a Pod only after it restarts")
                }
            };
            Effect::new(Severity::Outage, message)
        };
        // The severity is lower if no server or client is known to depend on the Service.
        Some(if is_used { effect } else { Effect { severity: Severity::Clients, ..effect } })
    }

    /// Returns true if the old RocketMQ workloads or config files refer to the Service's host name.
    fn is_service_in_config(&self) -> bool {
        self.comparison.old.references().is_configured_host(&self.service.identity.name)
    }

    /// Returns true if the old server accepts clients on a Service port; false for a metrics port or an unused one.
    fn serves_clients(&self, port: &ServicePort) -> bool {
        self.old.accepts_clients(port).unwrap_or_else(|| !is_metrics_port(port))
    }

    /// Returns the effect if clients can no longer reach the server through `port`, a port of the old Service.
    fn assess_port_change(&self, port: &ServicePort, new_service: &Service) -> Option<Effect> {
        let fails_until_restart = || {
            Effect::new(
                Severity::Outage,
                msg!(
                    "The ports of these Services change immediately: new connections to a server fail until it \
                     restarts with the new port"
                ),
            )
        };
        let is_broker = self.old.component.role == Role::Broker && self.new.component.role == Role::Broker;
        let Some(new_port) = new_service.ports.iter().find(|other| other.port == port.port) else {
            // Removed ports of name servers and proxies are reported separately, as lost addresses.
            let is_used_broker_port = is_broker && (self.service.is_external() || self.is_service_in_config());
            return is_used_broker_port.then(fails_until_restart);
        };
        let misses_new_server = self.new.accepts_clients(new_port) == Some(false);
        let loses_target = self.old.target_port(port).is_some() && self.new.target_port(new_port).is_none();
        if misses_new_server || loses_target {
            return Some(Effect::new(
                Severity::Outage,
                msg!("These Services forward to a port on which the server does not listen"),
            ));
        }
        let is_node_port_changed =
            port.node_port.as_deref().zip(new_port.node_port.as_deref()).is_some_and(|(old, new)| old != new);
        let loses_external_address =
            is_broker && self.service.is_external() && (is_node_port_changed || !new_service.is_external());
        let is_retargeted = self.old.target_port(new_port) != self.old.target_port(port);
        let misses_old_server = is_retargeted && self.old.accepts_clients(new_port) == Some(false);
        (loses_external_address || misses_old_server).then(fails_until_restart)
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
        // Only the servers look up this Service, which has no port.
        let is_for_clients =
            |service: &&Service| !service.ports.is_empty() || !service.identity.name.ends_with(&naming::members(""));
        for service in side.inventory.services_of(workload).filter(has_pod).filter(is_for_clients) {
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
    let port = service.ports.first().map_or_default(|port| format!(":{}", port.port));
    // Only the Pods of a StatefulSet have their own DNS names.
    let named_pods = if workload.is_stateful() { workload.pods() } else { 0 };
    let pod_hosts = (0..named_pods).map(|ordinal| format!("{}.{name}", workload.pod_name(ordinal)));
    let address = |host: String| ClientAddress {
        text: format!("{host}{port}"),
        keys: vec![host],
        is_external: false,
        service: None,
    };
    pod_hosts.chain([name.clone()]).map(address).collect()
}

/// Returns the in-cluster and external addresses of a Service that is not headless. Skips metrics ports.
fn service_addresses(service: &Service) -> Vec<ClientAddress> {
    let address = |keys: Vec<String>, is_external: bool| ClientAddress {
        text: keys.first().cloned().unwrap_or_default(),
        keys,
        is_external,
        service: Some(service.place.document),
    };
    let mut addresses = Vec::new();
    for port in service.ports.iter().filter(|port| !is_metrics_port(port)) {
        let internal = format!("{}:{}", service.identity.name, port.port);
        match (service.kind.as_str(), port.node_port.as_deref()) {
            ("LoadBalancer", _) => addresses.push(address(vec![format!("LoadBalancer {internal}")], true)),
            ("NodePort", None) => addresses.push(address(vec![format!("NodePort {internal}")], true)),
            // The second key has the Service name, because a manifest that omits `nodePort` keeps the assigned port.
            ("NodePort", Some(number)) => {
                addresses.push(address(vec![format!("NodePort {number}"), format!("NodePort {internal}")], true));
            }
            _ => {}
        }
        addresses.push(address(vec![internal], false));
    }
    addresses
}

fn is_metrics_port(port: &ServicePort) -> bool {
    port.name.as_deref().is_some_and(|name| name.contains("metrics"))
}

/// Returns the effect of losing some or all of the external or the in-cluster addresses of a role.
fn lost_address_effect(are_all_lost: bool, is_external: bool) -> Effect {
    if !are_all_lost {
        let message = msg!("These addresses stop working, so clients that use them must be reconfigured");
        return Effect::new(Severity::Clients, message);
    }
    let message = if is_external {
        msg!("External clients can no longer connect: all of these addresses stop working")
    } else {
        msg!("Clients can no longer connect: all of these addresses stop working")
    };
    Effect::new(Severity::Outage, message)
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
        let new_primary_keys: BTreeSet<_> = client_addresses(comparison.new, role)
            .into_iter()
            .filter_map(|address| address.keys.into_iter().next())
            .collect();
        let old_addresses = client_addresses(comparison.old, role);
        for is_external in [false, true] {
            let old = old_addresses.iter().filter(|address| address.is_external == is_external);
            let (working, lost): (Vec<&ClientAddress>, Vec<_>) =
                old.partition(|address| address.keys.iter().any(|key| new_primary_keys.contains(key)));
            let effect = lost_address_effect(working.is_empty(), is_external);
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
