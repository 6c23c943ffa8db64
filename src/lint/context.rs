//! The input of manifest checks: the RocketMQ servers, and indexes of the related objects.

use std::collections::{BTreeMap, BTreeSet};

use super::server::Server;
use super::settings::ServerConfig;
use crate::cluster::Role;
use crate::diagnostic::source::{Location, Sources};
use crate::discovery::{ConfigMap, ConfigText, Inventory, ObjectPath, Service, ServicePort, Workload};
use crate::k8s::documents::{Identity, Object, is_unrelated, may_contain_config_file, objects};
use crate::load::kind::{config_role, may_hold_passwords};
use crate::rocketmq::Version;
use crate::yaml::{Mapping, Node};

/// The limit for pairwise checks of the servers that share a role and a namespace. A namespace with more servers is
/// assumed to hold several clusters.
const MAX_SERVERS_PER_NAMESPACE: usize = 64;

/// A map key that is qualified by an optional namespace.
type Namespaced<'a, T> = (Option<&'a str>, T);

/// The input of manifest checks: the inventory, the parsed documents, and the RocketMQ servers with their indexes.
pub(super) struct LintContext<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) sources: &'a Sources,
    pub(super) servers: Vec<Server<'a>>,
    /// The `ConfigMaps` with RocketMQ content that no Pod mounts.
    pub(super) unmounted: Vec<UnmountedConfigMap>,
    /// The standalone config files that no server is known to read.
    pub(super) standalone_files: Vec<ServerConfig>,
    documents: &'a [Node],
    /// Indexes into `servers`, by workload, Service, role and namespace. An input can have thousands of each.
    servers_by_workload: BTreeMap<usize, Vec<usize>>,
    servers_by_service: BTreeMap<&'a ObjectPath, (&'a Service, Vec<usize>)>,
    servers_by_role: BTreeMap<Role, Vec<usize>>,
    servers_by_namespace: BTreeMap<Namespaced<'a, Role>, Vec<usize>>,
    /// Each Service and StatefulSet is indexed twice: under its namespace, and under `None`.
    services: BTreeMap<Namespaced<'a, &'a str>, &'a Service>,
    stateful_sets: BTreeMap<Namespaced<'a, &'a str>, &'a Workload>,
}

/// A `ConfigMap` that no Pod mounts, with the config files in it.
pub(super) struct UnmountedConfigMap {
    pub(super) map: ConfigMap,
    pub(super) files: Vec<ServerConfig>,
}

impl<'a> LintContext<'a> {
    /// Builds the context. `files` holds the standalone config files, each with the role that it configures.
    pub(super) fn new(
        inventory: &'a Inventory,
        sources: &'a Sources,
        documents: &'a [Node],
        files: &[(Role, ConfigText)],
    ) -> Self {
        let manifest_at = |path: &ObjectPath| documents.get(path.document)?.at(&path.path);
        let servers = inventory.parts.iter().filter_map(|component| {
            let workload = inventory.workload(component)?;
            let manifest = manifest_at(&workload.place)?;
            Server::new(inventory, sources, component, manifest)
        });
        let mut servers: Vec<Server<'a>> = servers.collect();
        servers.shrink_to_fit();
        let read_locations: BTreeSet<_> = servers
            .iter()
            .flat_map(|server| server.component.files())
            .filter_map(|id| inventory.file(*id)?.text.location)
            .collect();
        let standalone_files = files
            .iter()
            .filter(|(_, file)| file.text.location.is_none_or(|location| !read_locations.contains(&location)));
        // The RocketMQ operator mounts the broker config at run time, so check unmounted files against the version of
        // the operator's brokers.
        let mut operator_resources = inventory.workloads.iter().filter_map(|workload| workload.operated.as_ref());
        let operator_brokers = operator_resources.find(|resource| resource.role == Role::Broker);
        let version = operator_brokers.and_then(|brokers| brokers.image.as_ref()?.likely_version());
        let mut context = Self {
            inventory,
            sources,
            servers: Vec::new(),
            unmounted: inventory
                .unmounted
                .iter()
                .filter_map(|path| UnmountedConfigMap::new(sources, path, manifest_at(path)?, version))
                .collect(),
            standalone_files: standalone_files
                .map(|(role, file)| ServerConfig::from_file(sources, *role, file))
                .collect(),
            documents,
            servers_by_workload: BTreeMap::new(),
            servers_by_service: BTreeMap::new(),
            servers_by_role: BTreeMap::new(),
            servers_by_namespace: BTreeMap::new(),
            services: BTreeMap::new(),
            stateful_sets: BTreeMap::new(),
        };
        context.build_indexes(&servers);
        Self { servers, ..context }
    }

    /// Fills the lookup tables for Services, StatefulSets and `servers`.
    fn build_indexes(&mut self, servers: &[Server<'a>]) {
        let inventory = self.inventory;
        self.services.extend(inventory.services.iter().flat_map(|service| index_entries(&service.identity, service)));
        let stateful = inventory.workloads.iter().filter(|workload| workload.is_stateful());
        self.stateful_sets.extend(stateful.flat_map(|workload| index_entries(&workload.identity, workload)));
        for (index, server) in servers.iter().enumerate() {
            self.servers_by_workload.entry(server.component.workload).or_default().push(index);
            self.servers_by_role.entry(server.role).or_default().push(index);
            self.servers_by_namespace.entry((server.namespace(), server.role)).or_default().push(index);
            for service in inventory.services_of(server.workload) {
                let (_, backends) = self.servers_by_service.entry(&service.place).or_insert((service, Vec::new()));
                backends.push(index);
            }
        }
    }

    /// Returns the parsed manifest of the object at `path`.
    pub(super) fn object(&self, path: &ObjectPath) -> Option<&'a Node> {
        self.documents.get(path.document)?.at(&path.path)
    }

    /// Returns every object in the input, including those that are unrelated to RocketMQ.
    pub(super) fn objects(&self) -> impl Iterator<Item = Object<'a>> + use<'a> {
        self.documents.iter().flat_map(objects)
    }

    /// Returns the config files that no server is known to read: in unmounted `ConfigMaps`, or standalone.
    pub(super) fn unreferenced_configs(&self) -> impl Iterator<Item = &ServerConfig> {
        self.unmounted.iter().flat_map(|map| &map.files).chain(&self.standalone_files)
    }

    fn servers_at<'s>(&'s self, indexes: Option<&'s Vec<usize>>) -> impl Iterator<Item = &'s Server<'a>> + Clone {
        indexes.into_iter().flatten().filter_map(|index| self.servers.get(*index))
    }

    pub(super) fn servers_with_role(&self, role: Role) -> impl Iterator<Item = &Server<'a>> + Clone {
        self.servers_at(self.servers_by_role.get(&role))
    }

    /// Returns the servers with this role that are in `namespace` or have no namespace. `None` matches every namespace.
    /// The result is empty if there are more than [`MAX_SERVERS_PER_NAMESPACE`].
    pub(super) fn servers_in_namespace<'s>(&'s self, namespace: Option<&'s str>, role: Role) -> Vec<&'s Server<'a>> {
        let all: &'s BTreeMap<Namespaced<'s, Role>, Vec<usize>> = &self.servers_by_namespace;
        let servers_in = |namespace| self.servers_at(all.get(&(namespace, role)));
        let servers: Vec<&Server<'a>> = match namespace {
            Some(_) => servers_in(namespace).chain(servers_in(None)).take(MAX_SERVERS_PER_NAMESPACE + 1).collect(),
            None => self.servers_with_role(role).take(MAX_SERVERS_PER_NAMESPACE + 1).collect(),
        };
        if servers.len() > MAX_SERVERS_PER_NAMESPACE { Vec::new() } else { servers }
    }

    /// Returns the servers that share a Pod with `server`, including itself.
    pub(super) fn servers_in_pod<'s>(
        &'s self,
        server: &Server<'_>,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.servers_at(self.servers_by_workload.get(&server.component.workload))
    }

    pub(super) fn pod_has_role(&self, server: &Server<'_>, role: Role) -> bool {
        self.servers_in_pod(server).any(|other| other.role == role)
    }

    /// Returns the servers whose Pods a Service selects.
    pub(super) fn backends<'s>(
        &'s self,
        service: &Service,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.servers_at(self.servers_by_service.get(&service.place).map(|(_, indexes)| indexes))
    }

    /// Returns the Services that select at least one server.
    pub(super) fn services(&self) -> impl Iterator<Item = &'a Service> {
        self.servers_by_service.values().map(|(service, _)| *service)
    }

    /// Finds a Service that is in `namespace` or has no namespace. `None` searches all namespaces.
    pub(super) fn service(&self, namespace: Option<&str>, name: &str) -> Option<&'a Service> {
        find_by_name(&self.services, namespace, name, |service| &service.identity)
    }

    /// Finds a StatefulSet that is in `namespace` or has no namespace. `None` searches all namespaces.
    pub(super) fn stateful_set(&self, namespace: Option<&str>, name: &str) -> Option<&'a Workload> {
        find_by_name(&self.stateful_sets, namespace, name, |workload| &workload.identity)
    }

    /// Returns the location of `field` in a Service port. Falls back to the port's location if the field is absent.
    pub(super) fn port_location(&self, service: &Service, port: &ServicePort, field: &str) -> Option<Location> {
        let node = self.port_node(service, port)?;
        node.get(field).unwrap_or(node).location
    }

    pub(super) fn port_node(&self, service: &Service, port: &ServicePort) -> Option<&Node> {
        self.object(&service.place)?.get("spec")?.items("ports").get(port.index)
    }
}

/// Returns two map entries for an object: one keyed by its namespace and name, and one by its name only.
fn index_entries<'a, T>(identity: &'a Identity, object: &'a T) -> [(Namespaced<'a, &'a str>, &'a T); 2] {
    [identity.namespace.as_deref(), None].map(|namespace| ((namespace, identity.name.as_str()), object))
}

/// Finds an object by namespace and name, and falls back to an object of that name without a namespace.
fn find_by_name<'a, 'k, T>(
    objects: &BTreeMap<Namespaced<'k, &'k str>, &'a T>,
    namespace: Option<&'k str>,
    name: &'k str,
    identity: fn(&T) -> &Identity,
) -> Option<&'a T> {
    let without_namespace = || objects.get(&(None, name)).filter(|object| identity(object).namespace.is_none());
    objects.get(&(namespace, name)).or_else(without_namespace).copied()
}

impl UnmountedConfigMap {
    /// Reads a `ConfigMap`. Returns `None` if its content shows no sign of RocketMQ config or passwords.
    fn new(sources: &Sources, path: &ObjectPath, object: &Node, version: Option<Version>) -> Option<Self> {
        let data = object.get("data").and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        let mut texts = data.flat_map(|entry| [entry.key.as_str()].into_iter().chain(entry.value.as_str()));
        let has_relevant_text = texts.any(|text| {
            !is_unrelated(text.as_bytes()) || may_contain_config_file(text.as_bytes()) || may_hold_passwords(text)
        });
        if !has_relevant_text && object.get("binaryData").is_none() {
            return None;
        }
        let map = ConfigMap::new(path.clone(), Identity::from_object(object), object);
        let mut files = Vec::new();
        for entry in &map.entries {
            if let Some(role) = config_role(entry) {
                files.push(ServerConfig { version, ..ServerConfig::from_file(sources, role, entry) });
            }
        }
        Some(Self { map, files })
    }
}
