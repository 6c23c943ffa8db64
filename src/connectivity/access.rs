//! Builds [`Access`] from manifests: the endpoints that clients connect to. Warns about each setting that it assumes.

use std::collections::BTreeMap;

use super::endpoints::EndpointBuilder;
use super::route::RouteKind;
use super::topology::Topology;
use crate::clients::connectivity::Assumptions;
use crate::cluster::model::ModelSource;
use crate::cluster::reach::{Access, Endpoint, Tls};
use crate::cluster::{Advertised, External, Fact, Listener, Release, Role, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::discovery::server::{Server, has_placeholder};
use crate::discovery::{Service, Workload, is_rendered_by_rmq};
use crate::k8s::PortRange;
use crate::k8s::dns::ServiceDnsName;
use crate::k8s::documents::{self, Object};
use crate::rocketmq::Version;
use crate::rocketmq::lists;
use crate::values::{DnsStrategy, Exposure, LoadBalancer, StringMap, TrafficPolicy};

/// Returns the cluster's endpoints and the assumptions made; `None` if there is no broker.
/// `namespace` is the default for objects without one.
pub(super) fn build(topology: &Topology<'_>, namespace: Option<&str>) -> Option<(Access, Assumptions)> {
    let inventory = topology.inventory;
    let workload = inventory
        .parts
        .iter()
        .filter(|component| component.role == Role::Broker)
        .find_map(|component| inventory.workload(component))?;
    let mut assumptions = Assumptions::default();
    let (inferred_namespace, domain) = infer_namespace_and_domain(topology);
    let known_namespace = workload.identity.namespace.as_deref().or(namespace).or(inferred_namespace.as_deref());
    if known_namespace.is_none() {
        let message = "assuming the namespace `default`: the manifests do not specify one";
        assumptions.dns.push(assumption_warning(message.into()).help("pass the namespace with `-n`"));
    }
    if domain.is_none() {
        let message = "assuming the cluster domain `cluster.local`: the manifests do not specify one";
        let warning = assumption_warning(message.into());
        assumptions.dns.push(warning.help("if your cluster uses another domain, edit the addresses"));
    }
    let namespace = known_namespace.unwrap_or("default");
    let cluster_domain = domain.unwrap_or_else(|| "cluster.local".to_owned());
    let builder = EndpointBuilder { topology, namespace, cluster_domain: &cluster_domain };
    let (endpoints, auxiliary_endpoints) = (builder.core_endpoints(), builder.auxiliary_endpoints());
    let release_name = release_name(topology, workload).to_owned();
    let rendered_objects: Vec<Object<'_>> = topology
        .documents
        .iter()
        .flat_map(documents::objects)
        .filter(|object| is_rendered_by_rmq(object.node))
        .collect();
    let cluster_name = topology.servers_with_role(Role::Broker).find_map(|broker| broker.setting("brokerClusterName"));
    // Kubernetes assigns the node port, so the manifests do not contain it. `has_chosen_ports` records this.
    let has_assigned_port =
        |server| topology.external_route(server, Listener::Main).is_some_and(|route| route.port.is_none());
    let access = Access {
        source: ModelSource::Manifests,
        cluster_name: cluster_name.unwrap_or_else(|| "DefaultCluster".to_owned()),
        // Manifests contain neither the DNS strategy nor node addresses, so these two fields are placeholders.
        dns_strategy: fact_without_location("dns.strategy", DnsStrategy::ByCommand),
        nodes: fact_without_location("nodes", Vec::new()),
        external: infer_external_access(topology, &endpoints),
        has_chosen_ports: topology.servers_with_role(Role::NameServer).any(has_assigned_port),
        has_toolbox: rendered_objects.iter().any(|object| object.identity.name == naming::toolbox(&release_name)),
        has_accounts: requires_credentials(topology, &mut assumptions.security),
        tls: infer_tls_mode(topology, &mut assumptions.security),
        release: Release { name: release_name, namespace: namespace.to_owned() },
        cluster_domain,
        endpoints,
        services: auxiliary_endpoints,
    };
    Some((access, assumptions))
}

/// Returns the instance label of a workload that `rmq` rendered. For any other workload, returns the workload's name.
fn release_name<'w>(topology: &Topology<'_>, workload: &'w Workload) -> &'w str {
    let is_rendered = topology.object(&workload.place).is_some_and(is_rendered_by_rmq);
    match workload.labels.get("app.kubernetes.io/instance") {
        Some(instance) if is_rendered => instance,
        _ => &workload.identity.name,
    }
}

/// Creates the warning for a setting that the manifests do not show, and whose value is therefore assumed.
fn assumption_warning(message: Message) -> Diagnostic {
    Diagnostic::warning(code::OUTCOME_UNKNOWN, message)
}

/// Wraps an inferred value of the values field `field` in a [`Fact`] that points at no line of the input.
fn fact_without_location<T>(field: &str, value: T) -> Fact<T> {
    Fact { value, field: field.to_owned(), location: None, section: None }
}

/// Infers the namespace and the cluster domain, in that order, from the `.svc` host names in the servers' config.
fn infer_namespace_and_domain(topology: &Topology<'_>) -> (Option<String>, Option<String>) {
    let (mut namespace, mut domain) = (None, None);
    for server in &topology.servers {
        let keys = ["brokerIP1", "brokerIP2", "controllerAddr", "dLegerPeers"];
        for list in keys.into_iter().filter_map(|key| server.setting(key)).chain(server.name_server_list()) {
            let host = lists::addresses(&list).next().map(lists::host).filter(|host| super::route::is_host(host));
            let Some(name) = host.and_then(ServiceDnsName::qualified) else { continue };
            namespace = namespace.or(name.namespace.map(str::to_owned));
            domain = domain.or(name.domain.map(str::to_owned));
        }
        if domain.is_some() {
            break;
        }
    }
    (namespace, domain)
}

/// Returns true if external clients can reach a broker at a known port. If the broker's config is unknown, a host port,
/// the host network or an external Service is enough.
fn is_broker_exposed<'a>(topology: &Topology<'a>, broker: &Server<'a>) -> bool {
    if broker.is_config_known {
        return topology.external_route(broker, Listener::Main).is_some_and(|route| route.port.is_some());
    }
    // Without a known config, only the first Pod of each workload decides.
    if broker.ordinal > 0 {
        return true;
    }
    let has_host_port = broker.component.container.as_ref().is_some_and(|container| !container.host_ports.is_empty());
    has_host_port
        || broker.workload.is_on_host_network
        || broker.services.iter().any(|service| service.external_exposure().is_some())
}

/// Returns how the brokers are exposed outside the Kubernetes cluster, and the first one's load balancer.
fn classify_exposure<'a>(topology: &Topology<'a>) -> (Exposure, Option<&'a Service>) {
    let mut brokers = topology.servers_with_role(Role::Broker);
    // Third-party charts often expose only masters, so a slave without an external address is acceptable.
    let mut required = brokers
        .clone()
        .filter(|broker| !broker.is_slave() || broker.has_master_election() || topology.is_rendered(broker));
    let Some(first) = required.next().or(brokers.next()) else { return (Exposure::Inside, None) };
    let (exposure, load_balancer) = match topology.external_route(first, Listener::Main) {
        Some(route) if route.kind == RouteKind::LoadBalancer => (Exposure::LoadBalancer, route.service),
        Some(route) if route.kind == RouteKind::ExternalIp => (Exposure::LoadBalancer, None),
        _ => (Exposure::NodePort, None),
    };
    if !required.chain([first]).all(|broker| is_broker_exposed(topology, broker)) {
        return (Exposure::Inside, load_balancer);
    }
    (if first.workload.is_on_host_network { Exposure::HostNetwork } else { exposure }, load_balancer)
}

/// Infers the `external` values that describe the brokers' exposure.
fn infer_external_access(topology: &Topology<'_>, endpoints: &[Endpoint]) -> External {
    let (exposure, service) = classify_exposure(topology);
    let is_exposed = exposure != Exposure::Inside;
    let mut exposed_brokers = endpoints.iter().filter(|endpoint| is_exposed && endpoint.role == Role::Broker);
    let name = exposed_brokers.find_map(|broker| broker.outside.as_ref()?.name.as_ref());
    let advertise = match name {
        Some(_) => Advertised::Name,
        None if is_exposed => Advertised::Address,
        None => Advertised::Service,
    };
    let is_local = service.is_some_and(|service| topology.is_traffic_policy_local(service, "externalTrafficPolicy"));
    let class =
        service.and_then(|service| topology.service_spec_field(service, "loadBalancerClass")?.scalar_to_string());
    External {
        exposure: fact_without_location("external.type", exposure),
        advertise: fact_without_location("external.advertise", advertise),
        domain: fact_without_location(
            "external.domain",
            name.and_then(|name| name.split_once('.')).map_or("", |(_, domain)| domain).to_owned(),
        ),
        // The default node port range of kube-apiserver. No result for manifests depends on this value.
        node_port_range: fact_without_location("external.nodePortRange", PortRange { first: 30_000, last: 32_767 }),
        load_balancer: LoadBalancer {
            // The load balancer addresses are stored in the `Endpoint`s instead.
            addresses: StringMap::new(),
            class: class.unwrap_or_default(),
            source_ranges: service.map_or_default(|service| topology.source_ranges(service)),
            traffic_policy: if is_local { TrafficPolicy::Local } else { TrafficPolicy::Cluster },
            annotations: StringMap::new(),
            services: BTreeMap::new(),
        },
    }
}

/// Returns true if ACL is enabled on a broker or proxy. Otherwise adds a warning if a config file is unknown.
fn requires_credentials(topology: &Topology<'_>, assumptions: &mut Diagnostics) -> bool {
    let servers = || topology.servers_with_role(Role::Broker).chain(topology.servers_with_role(Role::Proxy));
    let has_acl = |server: &Server<'_>| {
        // `aclEnable` and `enableACL` work only in versions that read an ACL file. ACL 2.0 has its own key.
        let reads_file = server.version().is_none_or(Version::reads_acl_file);
        let key = if server.role == Role::Proxy { "enableACL" } else { "aclEnable" };
        server.is_enabled("authenticationEnabled") || (reads_file && server.is_enabled(key))
    };
    let is_required = servers().any(has_acl);
    if !is_required && let Some(server) = servers().find(|server| !server.has_readable_config()) {
        let message = msg!("assuming that ACL is disabled: the config file of {} is unknown", server.workload.identity);
        let help = "if ACL is enabled, add credentials to the client program";
        assumptions.push(assumption_warning(message).at(server.workload.location).help(help));
    }
    is_required
}

/// Returns true if an environment variable whose value is not in the manifests may add JVM options.
fn has_unknown_jvm_options(server: &Server<'_>) -> bool {
    let Some(environment) = server.environment() else { return true };
    let mut java_variables = environment.variables.iter().filter(|variable| variable.name.contains("JAVA_"));
    environment.has_more || java_variables.any(|variable| variable.value.is_none())
}

/// Returns whether the servers require or offer TLS.
/// RocketMQ defaults to `permissive` with a self-signed certificate. That counts as no TLS, because clients cannot
/// verify the certificate.
fn infer_tls_mode(topology: &Topology<'_>, assumptions: &mut Diagnostics) -> Tls {
    let accepts_clients = |server: &&Server<'_>| matches!(server.role, Role::NameServer | Role::Broker | Role::Proxy);
    // All Pods of a workload have the same JVM options.
    let servers = || topology.servers.iter().filter(|server| server.ordinal == 0).filter(accepts_clients);
    let mode = |server: &Server<'_>| server.jvm_property("tls.server.mode=").map(str::to_ascii_lowercase);
    if servers().any(|server| mode(server).as_deref() == Some("enforcing")) {
        return Tls::Required;
    }
    let has_unknown_mode = |server: &&Server<'_>| match mode(server) {
        Some(value) => has_placeholder(&value),
        None => has_unknown_jvm_options(server),
    };
    if let Some(server) = servers().find(has_unknown_mode) {
        let identity = &server.workload.identity;
        let message = msg!("assuming that TLS is optional: the JVM options of {} are unknown", identity);
        let help = "if `tls.server.mode` is `enforcing`, enable TLS in the client program";
        assumptions.push(assumption_warning(message).at(server.workload.location).help(help));
    }
    let has_certificate = |server: &Server<'_>| {
        let is_configured =
            ["tls.server.certPath=", "tls.config.file="].iter().any(|key| server.jvm_property(key).is_some());
        is_configured && mode(server).as_deref() != Some("disabled")
    };
    if servers().next().is_some() && servers().all(has_certificate) { Tls::Offered } else { Tls::Nowhere }
}
