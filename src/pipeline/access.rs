//! How clients come in, whoever describes the cluster.

use super::described::{Described, described};
use super::lint;
use crate::cluster::RequestedRelease;
use crate::cluster::model::Road;
use crate::cluster::reach::{Access, Endpoint, Outside};
use crate::cluster::{Advertised, Fact, Listener, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code, say};
use crate::early_return::only_if;
use crate::foreign::{Found, Part, Service, ServicePort, Workload};
use crate::source::Sources;
use crate::values::{Exposure, Input};

/// Returns how clients come into the cluster: the inputs are values, or manifests of anyone.
///
/// # Diagnostics
/// Those of [`super::known`] for values; for manifests whatever is wrong with an address, and RMQ063 for brokers whose
/// addresses they do not tell.
pub fn access(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Access> {
    let files = match described(sources, inputs) {
        Ok(Described::Values(values)) => {
            return super::known(sources, &values, release).map(|cluster| Access::from(&cluster));
        }
        Ok(Described::Manifests(files)) => files,
        Err(error) => return Report::failed(error),
    };
    let (found, findings) = lint::addresses(sources, &files);
    // What a cluster of manifests does not tell is as in one without any values.
    let plain = super::known(sources, &[], release).map(|cluster| Access::from(&cluster));
    let left_out = untold(&found).filter_map(|part| left_out(&found, part)).collect();
    plain.try_map(|plain| of_manifests(&found, plain)).after(left_out).after(findings)
}

/// Returns the brokers whose ports the manifests do not tell.
fn untold(found: &Found) -> impl Iterator<Item = &Part> {
    found.parts.iter().filter(|part| part.role == Role::Broker && found.listens(part, 0).is_none())
}

fn left_out(found: &Found, part: &Part) -> Option<Diagnostic> {
    let workload = found.workload(part)?;
    let message = say!("{} is left out: these manifests do not tell its addresses", workload.identity);
    let why = part.why_ports_are_unknown();
    let help = "`mqadmin clusterList` shows the addresses that running brokers tell clients";
    Some(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).at(workload.location).note(why).help(help))
}

pub(super) fn of_manifests(found: &Found, plain: Access) -> Result<Access, Diagnostics> {
    let of = |role: Role| found.parts.iter().filter(move |part| part.role == role);
    let all = |role: Role| of(role).flat_map(|part| endpoints(found, part)).collect::<Vec<Endpoint>>();
    let brokers = all(Role::Broker);
    let Some(workload) = of(Role::Broker).find_map(|part| found.workload(part)) else {
        let message = "these manifests have no broker whose addresses are known";
        return Err(Diagnostic::error(code::NOT_THERE, message).help("give the manifests of the brokers too").into());
    };
    let is_open = |part: &Part| {
        let has_service = |workload| found.outside_service(workload, 0).is_some();
        let has_host_port = part.container.as_ref().is_some_and(|container| !container.host_ports.is_empty());
        has_host_port
            || found.workload(part).is_some_and(|workload| workload.is_on_host_network || has_service(workload))
    };
    let mut access = Access { road: Road::Manifests, ..plain };
    access.release.name.clone_from(&workload.identity.name);
    access.release.namespace = workload.identity.namespace.clone().unwrap_or_else(|| "default".to_owned());
    let is_shut = brokers.iter().any(|broker| broker.outside.is_none()) || !untold(found).all(is_open);
    let (advertise, exposure) = if is_shut {
        (Advertised::Service, Exposure::Inside)
    } else if workload.is_on_host_network {
        (Advertised::Address, Exposure::HostNetwork)
    } else {
        let is_balanced =
            found.outside_service(workload, 0).is_some_and(|service| service.kind.as_str() == "LoadBalancer");
        (Advertised::Address, if is_balanced { Exposure::LoadBalancer } else { Exposure::NodePort })
    };
    access.external.advertise = access.external.advertise.with(advertise);
    access.external.exposure = access.external.exposure.with(exposure);
    access.nodes = Fact { value: Vec::new(), ..access.nodes.with(Vec::new()) };
    access.endpoints = all(Role::NameServer).into_iter().chain(brokers).collect();
    access.services = [all(Role::Controller), all(Role::Proxy), all(Role::Console)].concat();
    access.has_toolbox = false;
    access.has_chosen_ports =
        of(Role::NameServer).any(|part| node_door(found, part).is_some_and(|port| port.node_port.is_none()));
    Ok(access)
}

/// Returns the port of a Service by which every node leads to a part.
fn node_door<'a>(found: &'a Found, part: &Part) -> Option<&'a ServicePort> {
    let service =
        found.outside_service(found.workload(part)?, 0).filter(|service| service.kind.as_str() == "NodePort")?;
    let (_, main) = *found.listens(part, 0)?.first()?;
    door(part, service, main)
}

/// Returns the port of a Service that leads to a port of a part.
fn door<'a>(part: &Part, service: &'a Service, own: u16) -> Option<&'a ServicePort> {
    let container = part.container.as_ref()?;
    service.ports.iter().find(|port| container.port_behind(port) == Some(own))
}

/// Returns where the Pods of a part answer.
fn endpoints(found: &Found, part: &Part) -> Vec<Endpoint> {
    let Some(workload) = found.workload(part) else { return Vec::new() };
    let pods = (0..workload.pods()).filter_map(|ordinal| endpoint(found, part, workload, ordinal));
    // Pods of a Deployment have no names of their own: a Service leads to any of them.
    if workload.is_stateful() { pods.collect() } else { pods.take(1).collect() }
}

fn endpoint(found: &Found, part: &Part, workload: &Workload, ordinal: u32) -> Option<Endpoint> {
    let listens = found.listens(part, ordinal)?;
    let open = |wanted: Listener| listens.iter().find(|(listener, _)| *listener == wanted).map(|(_, port)| *port);
    let main = open(Listener::Main).or_else(|| open(Listener::Grpc))?;
    let namespace = workload.identity.namespace.as_deref().unwrap_or("default");
    let service = found.services_of(workload).next().map_or(&workload.identity.name, |service| &service.identity.name);
    let (pod, host) = if workload.is_stateful() {
        let pod = workload.pod_name(ordinal);
        let domain = workload.service_name.as_ref().map_or(service, |name| &name.value);
        (pod.clone(), format!("{pod}.{domain}"))
    } else {
        (service.clone(), service.clone())
    };
    let inner = listens
        .iter()
        .filter(|(listener, _)| matches!(listener, Listener::Vip | Listener::Replication | Listener::Raft));
    Some(Endpoint {
        role: part.role,
        service: service.clone(),
        fqdn: format!("{host}.{namespace}.svc.cluster.local"),
        port: u32::from(main),
        inner: inner.map(|(listener, port)| (*listener, u32::from(*port))).collect(),
        outside: found
            .outside_service(workload, ordinal)
            .and_then(|service| outside(found, part, service, ordinal, main))
            .or_else(|| on_node(found, part, workload, ordinal, main)),
        pod,
    })
}

/// Returns how clients outside reach a Pod, where its own word leads them there.
fn outside(found: &Found, part: &Part, service: &Service, ordinal: u32, main: u16) -> Option<Outside> {
    let door = door(part, service, main)?;
    let is_node = service.kind.as_str() == "NodePort";
    let opened = if is_node { door.node_port.as_ref()?.value } else { door.port };
    let address = match part.role {
        Role::Broker if opened == main => told(found, part, ordinal)?,
        Role::Broker => return None,
        _ if is_node => Outside::NODE.to_owned(),
        _ => Outside::LOAD_BALANCER.to_owned(),
    };
    Some(Outside { name: None, at: service.identity.name.clone(), address, port: u32::from(opened), is_node })
}

/// Returns the same for a Pod that has a port of its node, and so needs no Service.
fn on_node(found: &Found, part: &Part, workload: &Workload, ordinal: u32, main: u16) -> Option<Outside> {
    let host_port = part.container.as_ref()?.host_ports.iter().find(|(own, _)| *own == main).map(|(_, host)| *host);
    let opened = if workload.is_on_host_network { main } else { host_port? };
    let is_told = part.role == Role::Broker && found.pod_setting(part, ordinal, "brokerIP1").is_some();
    // A broker tells clients its own port, and without `brokerIP1` the address of its Pod.
    only_if(part.role != Role::Broker || workload.is_on_host_network || (is_told && opened == main))?;
    let address = if is_told { told(found, part, ordinal)? } else { Outside::NODE.to_owned() };
    Some(Outside { name: None, at: workload.identity.name.clone(), address, port: u32::from(opened), is_node: true })
}

/// Returns the address that a broker tells, unless only the cluster DNS knows it.
fn told(found: &Found, part: &Part, ordinal: u32) -> Option<String> {
    found.pod_setting(part, ordinal, "brokerIP1").filter(|told| !told.contains(".svc"))
}

/// Findings about addresses do not keep anybody from the answer.
pub(super) fn softened(findings: &Diagnostics) -> Diagnostics {
    // With such an address nobody gets through.
    let is_for_all = |found: &Diagnostic| found.code.number == 510;
    let soft = |found: &Diagnostic| {
        let severity = if is_for_all(found) { found.severity } else { found.severity.min(Severity::Warning) };
        Diagnostic { severity, ..found.clone() }
    };
    findings.iter().map(soft).collect()
}
