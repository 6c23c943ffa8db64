//! `ports`: aligns node ports with the ports that brokers advertise, and removes internal or unused ports.

use super::target::TargetWorkload;
use super::{Context, Effect, Pass, Steps, Trigger};
use crate::cluster::DEFAULT_NODE_PORT_RANGE;
use crate::diagnostic::{Message, msg};
use crate::discovery::{
    Config, DiscoveredComponent, Inventory, ListenPorts, Listener, ObjectPath, Service, ServicePort, TargetPort,
    Workload, launch_strings,
};
use crate::k8s::documents::Object;
use crate::k8s::view::Container;
use crate::rocketmq::lists;
use crate::rocketmq::ports::DLEDGER;
use crate::yaml::{FieldPath, Node, Value};

pub(super) const PASS: Pass = Pass { name: "ports", trigger: Trigger::Hardening, run: correct_ports };

/// JVM options that open additional ports.
const PORT_OPENING_OPTIONS: [&str; 3] = ["-javaagent", "jmxremote", "jdwp"];

/// Corrects the ports of a Service, or removes the unused container ports of a workload. Ignores other objects.
fn correct_ports(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let object_path = ObjectPath { document: context.document, path: object.path.clone() };
    let inventory = context.inventory;
    if let Some(service) = inventory.service_at(&object_path) {
        correct_service(inventory, service, object, steps);
    } else if let Some(target) = TargetWorkload::new(context, object) {
        remove_stale_container_ports(inventory, &target, object, steps);
    }
}

/// A NodePort or `LoadBalancer` Service, with the broker that it selects.
struct ExternalService<'a> {
    inventory: &'a Inventory,
    service: &'a Service,
    broker: &'a DiscoveredComponent,
    workload: &'a Workload,
}

/// Corrects the ports of a NodePort or `LoadBalancer` Service.
fn correct_service(inventory: &Inventory, service: &Service, object: &Object<'_>, steps: &mut Steps) {
    if !service.is_external() {
        return;
    }
    let Some(broker) = inventory.broker_selected_by(service) else { return };
    let Some(workload) = inventory.workload(broker) else { return };
    let external = ExternalService { inventory, service, broker, workload };
    let mut internal_ports = Vec::new();
    for port in &service.ports {
        if let Some(internal_listener) = external.correct_port(port, steps) {
            internal_ports.push((port.index, internal_listener));
        }
    }
    remove_service_ports(service, object, internal_ports, steps);
}

impl ExternalService<'_> {
    /// Corrects one Service port. For a client port, sets `nodePort` to the port that the broker advertises.
    /// For a replication or Raft port that the caller should remove, returns the port's listener.
    fn correct_port(&self, port: &ServicePort, steps: &mut Steps) -> Option<Listener> {
        let target_port = self.target_port(port)?;
        let label = port.name.as_ref().map_or_else(|| port.port.to_string(), |name| format!("{} ({name})", port.port));
        // On the host network, the broker advertises its node's address and listens there itself.
        let is_on_host_network = self.workload.is_on_host_network;
        match self.listener_on_port(target_port) {
            Ok(Some(listener)) if listener.is_internal() => match self.check_port_removable(listener) {
                Ok(()) => return Some(listener),
                Err(reason) => steps.skip(msg!("port {} remains exposed: {}", label, reason)),
            },
            Ok(Some(Listener::Main | Listener::Vip)) if !is_on_host_network => {
                self.align_node_port(port, target_port, &label, steps);
            }
            // The port's listener is unknown, so report the port only if it looks wrong.
            Err(reason) if !is_on_host_network => {
                if target_port == DLEDGER || has_internal_port_name(port) {
                    steps.skip(msg!("port {} may be internal to the broker group, but {}", label, reason));
                } else if port.node_port.as_ref().is_some_and(|node_port| node_port.value != target_port) {
                    steps.skip(msg!("port {} may differ from the advertised port: {}", label, reason));
                }
            }
            Ok(_) | Err(_) => {}
        }
        None
    }

    /// Returns the container port that a Service port targets.
    fn target_port(&self, port: &ServicePort) -> Option<u16> {
        self.inventory
            .components_of(self.workload)
            .find_map(|component| component.container.as_ref()?.target_port(port))
    }

    /// Returns the broker listener that uses `container_port`. Returns `None` unless all selected Pods agree on it.
    /// Fails if the broker's ports are unknown.
    fn listener_on_port(&self, container_port: u16) -> Result<Option<Listener>, Message> {
        let ordinals = match self.service.ordinal(self.workload) {
            Some(only_selected) => vec![only_selected],
            None => pod_ordinals(self.workload),
        };
        let known_ports: Option<Vec<ListenPorts>> =
            ordinals.into_iter().map(|ordinal| self.inventory.listen_ports(self.broker, ordinal)).collect();
        let ports_per_pod = known_ports.ok_or_else(|| self.broker.why_ports_are_unknown())?;
        let listener_of =
            |pod: &ListenPorts| pod.iter().find(|(_, port)| *port == container_port).map(|(listener, _)| *listener);
        let mut listeners = ports_per_pod.iter().map(listener_of);
        let first = listeners.next().flatten();
        let all_pods_agree = listeners.all(|other| other == first);
        Ok(if all_pods_agree { first } else { None })
    }

    /// Checks that a replication or Raft port can be removed from the Service.
    /// The port must stay if the brokers' config names this Service, because replicas then connect through it.
    fn check_port_removable(&self, listener: Listener) -> Result<(), Message> {
        let key = if listener == Listener::Raft { "dLegerPeers" } else { "brokerIP2" };
        let Config::Files(files) = &self.broker.config else { return Err("its config file is unknown".into()) };
        let names_this_service = |list: &str| match listener {
            Listener::Raft => lists::peers(list).any(|(_, address)| self.is_service_host(lists::host(address))),
            _ => self.is_service_host(lists::host(list.trim())),
        };
        let mut values = files.iter().filter_map(|file| self.inventory.setting(*file, key));
        if values.any(|value| names_this_service(&value)) {
            return Err(msg!(
                "`{}` refers to this Service, so replicas connect through it; switch them to a headless Service, then \
                 remove the {}",
                key,
                listener.as_str()
            ));
        }
        Ok(())
    }

    /// Returns true if a host name refers to this Service.
    ///
    /// `b-0.mq` normally means Service `b-0` in namespace `mq`. If a headless Service `mq` exists, it means Pod `b-0`.
    fn is_service_host(&self, host: &str) -> bool {
        let name = &self.service.identity.name;
        match host.split_once('.') {
            None => host == name,
            Some((first_label, rest)) => {
                let second_label = rest.split('.').next().unwrap_or_default();
                first_label == name && !self.inventory.has_headless(second_label)
            }
        }
    }

    /// Sets `nodePort` to the broker's listen port, because a broker can advertise only the port that it listens on.
    fn align_node_port(&self, port: &ServicePort, container_port: u16, port_label: &str, steps: &mut Steps) {
        let Self { inventory, service, broker, workload } = self;
        if service.kind.as_str() != "NodePort" {
            return;
        }
        let is_aligned = port.node_port.as_ref().is_some_and(|node_port| node_port.value == container_port);
        if is_aligned {
            return;
        }
        let selects_several_brokers = service.ordinal(workload).is_none() && workload.count() > 1;
        if selects_several_brokers {
            let reason = "several brokers share one node port; create a Service for each";
            return steps.skip(msg!("port {} is unchanged: {}", port_label, reason));
        }
        let range = DEFAULT_NODE_PORT_RANGE;
        if !range.contains(container_port) {
            return steps.skip(msg!(
                "port {} is unreachable for external clients: the broker advertises {}, outside the node port range \
                 ({} to {}); set the broker's `listenPort` to the node port",
                port_label,
                container_port,
                range.first,
                range.last
            ));
        }
        if let Some(owner) = inventory.node_ports.get(&container_port).filter(|owner| **owner != service.identity) {
            return steps.skip(msg!(
                "port {} cannot use node port {}: {} already uses it",
                port_label,
                container_port,
                owner
            ));
        }
        let path = FieldPath::from(["spec", "ports"]).index(port.index).key("nodePort");
        let reason = msg!("clients connect to port {}, which {} advertises", container_port, broker.role.noun_phrase());
        steps.set_because(path, i64::from(container_port), Effect::None, reason);
    }
}

/// Returns true if the name of a Service port suggests replication or Raft traffic.
fn has_internal_port_name(port: &ServicePort) -> bool {
    let name = port.name.as_deref().unwrap_or_default().to_ascii_lowercase();
    ["dledger", "dleger", "raft"].iter().any(|word| name.contains(word)) || name == "ha"
}

/// Returns the ordinals of a StatefulSet's Pods. Other workloads have identical Pods, so 0 stands for all.
fn pod_ordinals(workload: &Workload) -> Vec<u32> {
    if workload.is_stateful() { (0..workload.pods()).collect() } else { vec![0] }
}

/// Removes `internal_ports`, given as (index in `spec.ports`, listener), from a Service, unless no port would remain.
fn remove_service_ports(
    service: &Service,
    object: &Object<'_>,
    internal_ports: Vec<(usize, Listener)>,
    steps: &mut Steps,
) {
    let list = FieldPath::from(["spec", "ports"]);
    let count = object.node.at(&list).and_then(Node::as_sequence).map_or(0, <[Node]>::len);
    if !internal_ports.is_empty() && internal_ports.len() == count {
        let kind = &service.kind.value;
        return steps.skip(msg!(
            "all its ports are internal to the broker group; change its type from {}, or remove the Service",
            kind
        ));
    }
    // Remove the last port first, so that the remaining indexes stay valid.
    for (index, listener) in internal_ports.into_iter().rev() {
        let reason = msg!("the {} is internal to the broker group", listener.as_str());
        steps.remove_because(list.clone().index(index), Effect::None, reason);
    }
}

/// Removes container ports that nothing listens on.
/// Ignores a container that runs several components, or whose listen ports are unknown.
fn remove_stale_container_ports(
    inventory: &Inventory,
    target: &TargetWorkload<'_>,
    object: &Object<'_>,
    steps: &mut Steps,
) {
    let containers = target.containers(object);
    for (component, container, node) in &containers {
        let is_shared = containers.iter().filter(|(_, other, _)| other.path == container.path).count() > 1;
        if is_shared {
            continue;
        }
        let ports_per_pod =
            pod_ordinals(target.workload).into_iter().map(|ordinal| inventory.listen_ports(component, ordinal));
        let Some(listen_ports) = ports_per_pod.collect::<Option<Vec<ListenPorts>>>() else { continue };
        let stale_ports = ports_without_listener(*node, &listen_ports);
        match port_opening_option(node) {
            Some(option) if !stale_ports.is_empty() => {
                steps.skip(msg!(
                    "the ports of container {} are kept: `{}` may open some of them",
                    container.name,
                    option
                ));
            }
            _ => remove_unreferenced_ports(inventory, target, *node, &container.path, stale_ports, steps),
        }
    }
}

/// A declared port: its index, name and number.
type DeclaredPort<'a> = (usize, Option<&'a str>, u16);

/// Returns the container's declared ports that no Pod listens on. They are in reverse order, so that removing one
/// does not shift the indexes of the rest.
fn ports_without_listener<'a>(container: Container<'a>, listen_ports: &[ListenPorts]) -> Vec<DeclaredPort<'a>> {
    let has_listener = |number: u16| listen_ports.iter().flatten().any(|(_, port)| *port == number);
    let mut stale_ports = Vec::new();
    for (index, port) in container.ports().enumerate().rev() {
        let Some(Value::Int(declared)) = port.container_port().map(|node| &node.value) else { continue };
        let Ok(number) = u16::try_from(*declared) else { continue };
        if !has_listener(number) {
            stale_ports.push((index, port.name().and_then(Node::as_str), number));
        }
    }
    stale_ports
}

/// Removes `stale_ports` from the container. A port is kept if a Service, probe or hook refers to it by name.
fn remove_unreferenced_ports(
    inventory: &Inventory,
    target: &TargetWorkload<'_>,
    container: Container<'_>,
    container_path: &FieldPath,
    stale_ports: Vec<DeclaredPort<'_>>,
    steps: &mut Steps,
) {
    let is_used =
        |name: Option<&str>| name.is_some_and(|name| is_referenced(inventory, target.workload, &container, name));
    let (used, unused): (Vec<_>, Vec<_>) = stale_ports.into_iter().partition(|(_, name, _)| is_used(*name));
    for (_, name, number) in used {
        let name = name.unwrap_or_default();
        steps.skip(msg!("port {} has no listener but is kept: its name `{}` is referenced", number, name));
    }
    let list = container_path.clone().key("ports");
    let count = container.ports().len();
    if !unused.is_empty() && unused.len() == count {
        // Remove the whole list. The API server drops an empty list, so diff tools would report a permanent difference.
        let numbers: Vec<String> = unused.iter().rev().map(|(_, _, number)| number.to_string()).collect();
        return steps.remove_because(list, target.effect, msg!("nothing listens on {}", numbers.join(", ")));
    }
    for (index, _, number) in unused {
        steps.remove_because(list.clone().index(index), target.effect, msg!("nothing listens on {}", number));
    }
}

/// Returns the first of `PORT_OPENING_OPTIONS` that the container is started with.
fn port_opening_option(container: &Node) -> Option<&'static str> {
    PORT_OPENING_OPTIONS.into_iter().find(|option| launch_strings(container).any(|text| text.contains(option)))
}

/// Returns true if a Service, a probe or a lifecycle hook refers to a port by this name.
fn is_referenced(inventory: &Inventory, workload: &Workload, container: &Node, port_name: &str) -> bool {
    let target = TargetPort::Name(port_name.to_owned());
    let by_service =
        inventory.services_of(workload).flat_map(|service| &service.ports).any(|port| port.target == target);
    let by_probe = ["startupProbe", "livenessProbe", "readinessProbe", "lifecycle"].iter().any(|field| {
        container.get(field).is_some_and(|probe| crate::yaml::write::flow(probe).contains(&format!("\"{port_name}\"")))
    });
    by_service || by_probe
}
