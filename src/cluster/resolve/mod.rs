//! Resolves values to a [`Cluster`]. Every derived name, port and address is computed here, once.
//!
//! Lint checks find contradictions in the resolved cluster. Keys that have no effect are reported here, because only
//! the values show which keys the user set.

mod accounts;
mod brokers;
mod clients;
mod components;
mod conflicts;
mod controllers;
mod images;
mod platform;
mod rebuild;
mod release;
mod reserved;
mod selectors;
mod storage;
mod tls;
mod topics;
mod unused;
mod version;

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::cluster::{
    Advertised, Cluster, ClusterNode, External, Fact, Jvm, Memory, Process, Release, Resources, Role, naming,
};
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg};
use crate::k8s::Quantity;
use crate::k8s::patch;
use crate::values::schema::{Fields, decode, defaults};
use crate::values::{self, Advertise, Exposure, Loaded, Mode, Values};
use crate::yaml::Node;

pub(crate) use accounts::{password_command, secret_command};
pub use release::RequestedRelease;
pub(crate) use tls::certificate_command;
pub(crate) use tls::tls_secret_command;

/// The values and their source locations.
struct ResolveInput<'a> {
    loaded: &'a Loaded,
    values: &'a Values,
}

impl<'a> ResolveInput<'a> {
    /// Wraps `value` in a `Fact` that has the source location of `field`.
    fn field_fact<T>(&self, field: &str, value: T) -> Fact<T> {
        let location = if self.loaded.is_set(field) { self.loaded.location(field) } else { None };
        Fact { value, field: field.to_owned(), location, section: self.nearest_key_location(field) }
    }

    /// Returns a [`Fact`] for a multi-line value. Diagnostics point at the YAML key instead of the whole value.
    fn multiline_fact<T>(&self, field: &str, value: T) -> Fact<T> {
        let section = self.nearest_key_location(field);
        Fact {
            value,
            field: field.to_owned(),
            location: if self.loaded.is_set(field) { section } else { None },
            section,
        }
    }

    /// Returns an error about the value of a field.
    fn invalid_value(&self, field: &str, message: impl Into<Message>) -> Diagnostic {
        self.field_fact(field, ()).error(code::INVALID_VALUE, message)
    }

    /// Returns a component's JVM settings, with the heap and direct memory sizes in bytes and their source locations.
    fn jvm_settings(&self, role: Role, heap: &Quantity, direct: Option<&Quantity>, options: &[String]) -> Jvm {
        let bytes =
            |name: &str, amount: &Quantity| self.field_fact(&format!("{}.jvm.{name}", role.section()), amount.units());
        let direct = direct.map(|direct| bytes("direct", direct));
        Jvm { heap: bytes("heap", heap), direct, options: options.to_vec() }
    }

    /// Returns the location of the key of `field`, or else of its nearest parent key in the input. Returns `None` if
    /// the input contains neither.
    fn nearest_key_location(&self, field: &str) -> Option<Location> {
        // The lookup falls back to the document's root, which is not a key.
        self.loaded.key_location(field).filter(|location| Some(*location) != self.loaded.tree.location)
    }

    /// Returns the YAML node at a dot-separated path in the values, if there is one.
    fn yaml_node_at(&self, field: &str) -> Option<&'a Node> {
        debug_assert!(
            values::schema::find_path(values::ROOT, &field.split('.').collect::<Vec<_>>()).is_some(),
            "the values have no field `{field}`"
        );
        self.yaml_node_if_declared(field)
    }

    /// Like `yaml_node_at`, for a field that only some components have.
    fn yaml_node_if_declared(&self, field: &str) -> Option<&'a Node> {
        self.loaded.tree.get_path(&field.split('.').collect::<Vec<_>>())
    }
}

impl Cluster {
    /// Returns the number of zones that the servers are spread across, if the values set `zones`.
    pub(crate) fn zones(&self) -> Option<&Fact<u32>> {
        self.brokers.process.zones.as_ref()
    }

    /// Returns true if brokers need the coordinator sidecar. They need it in controller mode. They also need it in
    /// replicated mode if the RocketMQ version does not replicate consumer offsets.
    fn needs_coordinator(&self) -> bool {
        *self.mode == Mode::Controller
            || (*self.mode == Mode::Replicated && self.version.replicas_miss_consumer_offsets())
    }

    /// Returns true if the coordinator sidecar is needed and enabled.
    pub(crate) fn has_coordinator(&self) -> bool {
        self.has_agent() && self.needs_coordinator() && self.values.broker.coordinator.enabled
    }

    /// Returns true if broker.conf is also mounted as a single file. Probes read this file to get the config that the
    /// broker started with.
    ///
    /// The mount is unnecessary if the config is merged with a Secret, because an init container then copies the
    /// config.
    pub(crate) fn mounts_startup_config(&self) -> bool {
        let is_merged = self.acl.is_some() || !self.brokers.config_secret.is_empty();
        self.has_master_and_replicas() && !is_merged
    }
}

/// Resolves values into the cluster that they describe.
///
/// # Diagnostics
/// RMQ013 for nodes without an address and for names that a Pod already uses, RMQ015 and RMQ016 for the release, RMQ017
/// for keys without effect, RMQ018 and RMQ019 for the version.
pub fn resolve(loaded: &Loaded, requested: &RequestedRelease) -> Report<Cluster> {
    let mut diagnostics = Diagnostics::new();
    let input = ResolveInput { loaded, values: &loaded.values };
    let release = release::release(&input, requested, &mut diagnostics);
    let version = version::version(&input).take(&mut diagnostics);
    let (Some(release), Some((version, keys))) = (release, version) else {
        return Report::failed(diagnostics);
    };
    let patches = patch::read(loaded.tree.get("patches")).take(&mut diagnostics);
    let image = images::image(&input, &version);
    if let Some(error) = images::check_tag_version(&input, &version) {
        diagnostics.push(error);
    }
    let external = resolve_external(&input);
    let mut annotations = loaded.annotations.clone();
    annotations.retain(|name, _| is_propagated_annotation(name));
    annotations.extend(input.values.common_annotations.clone());
    let mut labels = loaded.labels.clone();
    labels.extend(input.values.common_labels.clone());
    let mut cluster = Cluster {
        values: Arc::clone(&loaded.values),
        labels,
        annotations,
        cluster_name: input.values.cluster_name.clone(),
        mode: input.field_fact("mode", input.values.mode),
        accepts_data_loss: input.field_fact("acceptKnownDataLoss", input.values.accept_known_data_loss),
        agent: input.field_fact("agent.enabled", input.values.agent.clone()),
        jars_in_image: input.values.agent.in_image.then(|| input.field_fact("agent.inImage", ())),
        cluster_domain: input.values.dns.cluster_domain.clone(),
        dns_strategy: input.field_fact("dns.strategy", input.values.dns.strategy),
        nodes: resolve_nodes(&input),
        name_servers: components::name_servers(&input, &image, &release, &external),
        controllers: controllers::controllers(&input, &image, &release),
        groups: brokers::groups(&input, &release, &external, *version),
        brokers: brokers::brokers(&input, &image, &external),
        proxies: components::proxies(&input, &image, &release, &external),
        acl: accounts::acl(&input, &release.name, *version, &mut diagnostics),
        tls: tls::tls(&input, &release, &mut diagnostics),
        acl_process: None,
        lists_acl_users: input.loaded.is_set("acl.users"),
        generated_secrets: Vec::new(),
        allowed_clients: clients::allowed_clients(&input),
        ip_family_policy: loaded.is_set("ipFamilyPolicy").then_some(input.values.ip_family_policy),
        provisioned_claims: Vec::new(),
        init_resources: resolve_resources(&input, "initResources", &input.values.init_resources),
        network_policies: clients::stated_policies(&input),
        log_size_limit: input.field_fact("logs.sizeLimit", input.values.logs.size_limit.units()),
        console: components::console(&input, &version),
        metrics: components::metrics(&input, &version),
        monitoring: components::monitoring(&input),
        toolbox: components::toolbox(&input, &image),
        smoke_test: components::smoke_test(&input, &image),
        topics: None,
        release,
        version,
        keys,
        patches: patches.unwrap_or_default(),
        image,
        external,
    };
    // These settings depend on the resolved components.
    cluster.topics = topics::topics(&input, &cluster);
    cluster.brokers.rebuilds = rebuild::rebuilds(&input, &cluster, &mut diagnostics);
    cluster.provisioned_claims = storage::provisioned(&input, &cluster);
    cluster.generated_secrets = accounts::generated_secrets(&input, &cluster);
    cluster.acl_process = accounts::process(&input, &cluster);
    conflicts::check(&input, &cluster, &mut diagnostics);
    platform::check(&input, &cluster, &mut diagnostics);
    platform::check_sync_waves(&input, &cluster, &mut diagnostics);
    selectors::check_empty_labels(&input, &mut diagnostics);
    selectors::check_empty_permissions(&input, &mut diagnostics);
    storage::check(&input, &cluster, &mut diagnostics);
    check_node_addresses(&cluster).for_each(|finding| diagnostics.push(finding));
    accounts::check_acl_users(&input, &cluster, &mut diagnostics);
    clients::check_clients(&input, &mut diagnostics);
    topics::check_topics_and_groups(&input, &cluster, &mut diagnostics);
    reserved::check_reserved_names(&input, &cluster, &mut diagnostics);
    unused::check_unused_keys(&input, &cluster, &mut diagnostics);
    Report::ok(cluster).prepend(diagnostics)
}

/// Returns the resources of the user's init containers and sidecars.
fn user_container_resources(input: &ResolveInput<'_>, section: &str, workload: &values::Workload) -> Vec<Resources> {
    const FIELDS: Fields = &[&[values::requests_field(&[]), values::limits_field(&[])]];
    let mut all = Vec::new();
    for (list, containers) in [("initContainers", &workload.init_containers), ("sidecars", &workload.sidecars)] {
        for (index, container) in containers.iter().enumerate() {
            let written = decode(&defaults::section_with_defaults(FIELDS, container.get("resources")));
            let field = format!("{section}.{list}[{index}].resources");
            all.push(resolve_resources(input, &field, &written.unwrap_or_default()));
        }
    }
    all
}

/// Returns true if the annotation should be copied to rendered objects. The bookkeeping annotations of kubectl and
/// kustomize must not be copied.
fn is_propagated_annotation(annotation: &str) -> bool {
    let domain = annotation.split('/').next().unwrap_or_default();
    let kustomize_domains =
        ["config.kubernetes.io", "internal.config.kubernetes.io", "config.k8s.io", "kustomize.config.k8s.io"];
    domain != "kubectl.kubernetes.io" && !kustomize_domains.contains(&domain)
}

fn resolve_nodes(input: &ResolveInput<'_>) -> Fact<Vec<ClusterNode>> {
    let nodes = input.values.nodes.iter().enumerate().map(|(index, node)| ClusterNode {
        name: input.field_fact(&format!("nodes[{index}].name"), node.name.clone()),
        address: input.field_fact(&format!("nodes[{index}].address"), node.address.clone()),
    });
    input.multiline_fact("nodes", nodes.collect())
}

/// Reports each node that has no address, if external clients connect through nodes. Every node needs an address,
/// because clients may use it to reach a broker, a name server or the console.
fn check_node_addresses(cluster: &Cluster) -> impl Iterator<Item = Diagnostic> {
    let needs_addresses = cluster.external.exposure.uses_node_addresses();
    let nodes_without_address = cluster.nodes.iter().filter(move |node| needs_addresses && node.address.is_empty());
    nodes_without_address.map(|node| {
        node.address
            .error(code::INVALID_VALUE, msg!("node `{}` has no address for external clients", *node.name))
            .at(node.address.location.or(node.name.location))
            .help("add `address` to this entry of `nodes`")
    })
}

/// Resolves how the cluster is exposed. If `external.advertise` is not set, `external.type` determines it.
fn resolve_external(input: &ResolveInput<'_>) -> External {
    let external = &input.values.external;
    let advertised = match external.advertise {
        Advertise::ByType => match external.r#type {
            Exposure::Inside => Advertised::Service,
            Exposure::NodePort | Exposure::LoadBalancer | Exposure::HostNetwork => Advertised::Address,
        },
        Advertise::Service => Advertised::Service,
        Advertise::Address => Advertised::Address,
        Advertise::Name => Advertised::Name,
    };
    External {
        exposure: input.field_fact("external.type", external.r#type),
        advertise: input.field_fact("external.advertise", advertised),
        domain: input.field_fact("external.domain", external.domain.clone()),
        node_port_range: input.field_fact("external.nodePortRange", external.node_port_range),
        load_balancer: external.load_balancer.clone(),
    }
}

/// Returns the in-cluster `host:port` of every Pod of a StatefulSet.
fn pod_addresses(
    input: &ResolveInput<'_>,
    release: &Release,
    stateful_set: &str,
    (count, port): (u32, u16),
) -> Vec<String> {
    let headless = naming::headless(stateful_set);
    let address = |ordinal| {
        let pod = naming::pod(stateful_set, ordinal);
        let fqdn = naming::pod_fqdn(&pod, &headless, &release.namespace, &input.values.dns.cluster_domain);
        format!("{fqdn}:{port}")
    };
    (0..count).map(address).collect()
}

/// Resolves the image, resources and Pod settings of a component. `origin` is `image` without the mirror registry.
fn resolve_process(
    input: &ResolveInput<'_>,
    role: Role,
    image: (String, String),
    workload: &values::Workload,
    jvm: Option<Jvm>,
) -> Process {
    resolve_section(input, (role, role.section()), image, workload, jvm)
}

/// Like [`resolve_process`], for a `section` of the values that is not the role's own.
fn resolve_section(
    input: &ResolveInput<'_>,
    (role, section): (Role, &str),
    (image, origin): (String, String),
    workload: &values::Workload,
    jvm: Option<Jvm>,
) -> Process {
    let is_server = matches!(role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy);
    let mut resources = resolve_resources(input, &format!("{section}.resources"), &workload.resources);
    if !is_server {
        drop_limited_default_requests(input, &mut resources);
    }
    if let Some(jvm) = &jvm {
        raise_default_memory_request(input, jvm, &mut resources);
    }
    let mut workload = platform::with_inherited(input, section, workload);
    platform::restore_locations(input, section, &mut workload);
    // Findings about a constraint point to its key.
    for (index, constraint) in workload.topology_spread.iter_mut().enumerate() {
        constraint.location = input.loaded.location(&format!("{section}.topologySpread[{index}].topologyKey"));
    }
    let option_location = |index| input.loaded.location(&format!("{section}.jvm.options[{index}]"));
    Process {
        role,
        image,
        origin,
        zones: input.values.zones.filter(|_| is_server).map(|zones| input.field_fact("zones", zones)),
        jvm_option_locations: (0..jvm.as_ref().map_or(0, |jvm| jvm.options.len())).map(option_location).collect(),
        user_container_resources: user_container_resources(input, section, &workload),
        mesh_request: platform::mesh_request(input, section, &workload),
        memory: Memory { resources, jvm },
        workload,
    }
}

/// Raises the default memory request to what the JVM needs. A request that the values set or remove stays as it is.
fn raise_default_memory_request(input: &ResolveInput<'_>, jvm: &Jvm, resources: &mut Resources) {
    let needed = super::memory::default_request(jvm, resources);
    if let Some(request) = resources.requests.get_mut("memory")
        && !input.loaded.is_set(&request.field)
        && request.units() < needed
        && let Some(raised) = Quantity::parse(&crate::k8s::size::format_exact(needed))
    {
        request.value = raised;
    }
}

/// Drops a default request if the user sets a limit, because the limit may be lower than that request. Kubernetes then
/// defaults the request to the limit.
fn drop_limited_default_requests(input: &ResolveInput<'_>, Resources { requests, limits }: &mut Resources) {
    requests.retain(|name, request| input.loaded.is_set(&request.field) || !limits.contains_key(name));
}

/// Adds the source location to each resource request and limit. `field` is their path, such as `broker.resources`.
fn resolve_resources(input: &ResolveInput<'_>, field: &str, resources: &values::Resources) -> Resources {
    let locate_all = |kind: &str, amounts: &BTreeMap<String, Quantity>| {
        let locate =
            |name: &String, amount: &Quantity| input.field_fact(&format!("{field}.{kind}.{name}"), amount.clone());
        let mut located = BTreeMap::new();
        located.extend(amounts.iter().map(|(name, amount)| (name.clone(), locate(name, amount))));
        located
    };
    Resources { requests: locate_all("requests", &resources.requests), limits: locate_all("limits", &resources.limits) }
}
