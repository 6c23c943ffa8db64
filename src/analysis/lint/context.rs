//! The input of manifest checks: the RocketMQ servers, and indexes of the objects around them.

use std::collections::{BTreeMap, BTreeSet};

use super::kind::{config_role, may_hold_passwords};
use super::server::Server;
use super::settings::Settings;
use crate::analysis::discovery::{ConfigMap, ConfigText, Inventory, ObjectPath, Service, ServicePort, Workload};
use crate::cluster::Role;
use crate::diagnostic::source::{Location, Sources};
use crate::k8s::documents::{Identity, Object, is_unrelated, may_contain_config_file, objects};
use crate::rocketmq::Version;
use crate::yaml::{Mapping, Node};

/// The most servers of one role in a namespace that checks compare pairwise. More are assumed to be several clusters.
const MAX_PEERS: usize = 64;

/// A map key that is qualified by an optional namespace.
type Namespaced<'a, T> = (Option<&'a str>, T);

pub(super) struct LintContext<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) sources: &'a Sources,
    pub(super) servers: Vec<Server<'a>>,
    /// The `ConfigMaps` with RocketMQ content that no Pod mounts.
    pub(super) unmounted: Vec<UnmountedConfigMap>,
    /// The config files outside the manifests that no server is known to read.
    pub(super) standalone_files: Vec<Settings>,
    documents: &'a [Node],
    /// Indexes into `servers`, by workload, Service, role and namespace. An input can have thousands of each.
    by_workload: BTreeMap<usize, Vec<usize>>,
    by_service: BTreeMap<&'a ObjectPath, (&'a Service, Vec<usize>)>,
    by_role: BTreeMap<Role, Vec<usize>>,
    by_namespace: BTreeMap<Namespaced<'a, Role>, Vec<usize>>,
    /// Each Service and StatefulSet is indexed twice: under its namespace, and under `None`.
    services: BTreeMap<Namespaced<'a, &'a str>, &'a Service>,
    stateful_sets: BTreeMap<Namespaced<'a, &'a str>, &'a Workload>,
}

/// A `ConfigMap` that no Pod mounts, with the config files in it.
pub(super) struct UnmountedConfigMap {
    pub(super) map: ConfigMap,
    pub(super) files: Vec<Settings>,
}

impl<'a> LintContext<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        sources: &'a Sources,
        documents: &'a [Node],
        files: &[(Role, ConfigText)],
    ) -> Self {
        let object = |path: &ObjectPath| documents.get(path.document)?.at(&path.path);
        let servers = inventory
            .parts
            .iter()
            .filter_map(|part| Server::new(inventory, sources, part, object(&inventory.workload(part)?.place)?));
        let mut servers: Vec<Server<'a>> = servers.collect();
        servers.shrink_to_fit();
        let read: BTreeSet<_> = servers
            .iter()
            .flat_map(|server| server.part.files())
            .filter_map(|id| inventory.file(*id)?.text.location)
            .collect();
        let standalone_files =
            files.iter().filter(|(_, file)| file.text.location.is_none_or(|location| !read.contains(&location)));
        // The operator mounts the config of its brokers itself, so their version applies to unmounted files.
        let mut operated = inventory.workloads.iter().filter_map(|workload| workload.operated.as_ref());
        let version = operated
            .find(|managed| managed.role == Role::Broker)
            .and_then(|managed| managed.image.as_ref()?.likely_version());
        let mut context = Self {
            inventory,
            sources,
            servers: Vec::new(),
            unmounted: inventory
                .unmounted
                .iter()
                .filter_map(|path| UnmountedConfigMap::new(sources, path, object(path)?, version))
                .collect(),
            standalone_files: standalone_files.map(|(role, file)| Settings::from_file(sources, *role, file)).collect(),
            documents,
            by_workload: BTreeMap::new(),
            by_service: BTreeMap::new(),
            by_role: BTreeMap::new(),
            by_namespace: BTreeMap::new(),
            services: BTreeMap::new(),
            stateful_sets: BTreeMap::new(),
        };
        context
            .services
            .extend(inventory.services.iter().flat_map(|service| index_entries(&service.identity, service)));
        let stateful = inventory.workloads.iter().filter(|workload| workload.is_stateful());
        context.stateful_sets.extend(stateful.flat_map(|workload| index_entries(&workload.identity, workload)));
        for (index, server) in servers.iter().enumerate() {
            context.by_workload.entry(server.part.workload).or_default().push(index);
            context.by_role.entry(server.role).or_default().push(index);
            context.by_namespace.entry((server.namespace(), server.role)).or_default().push(index);
            for service in inventory.services_of(server.workload) {
                context.by_service.entry(&service.place).or_insert_with(|| (service, Vec::new())).1.push(index);
            }
        }
        Self { servers, ..context }
    }

    pub(super) fn object(&self, path: &ObjectPath) -> Option<&'a Node> {
        self.documents.get(path.document)?.at(&path.path)
    }

    /// Returns every object in the input, including those that are unrelated to RocketMQ.
    pub(super) fn objects(&self) -> impl Iterator<Item = Object<'a>> + use<'a> {
        self.documents.iter().flat_map(objects)
    }

    /// Returns the config files that no server is known to read: in unmounted `ConfigMaps`, or standalone.
    pub(super) fn unattached_files(&self) -> impl Iterator<Item = &Settings> {
        self.unmounted.iter().flat_map(|map| &map.files).chain(&self.standalone_files)
    }

    fn servers_at<'s>(&'s self, indexes: Option<&'s Vec<usize>>) -> impl Iterator<Item = &'s Server<'a>> + Clone {
        indexes.into_iter().flatten().filter_map(|index| self.servers.get(*index))
    }

    pub(super) fn servers_with_role(&self, role: Role) -> impl Iterator<Item = &Server<'a>> + Clone {
        self.servers_at(self.by_role.get(&role))
    }

    /// Returns the servers of a role that are in `namespace` or have no namespace; for `None`, those of all namespaces.
    /// The result is empty if there are more than [`MAX_PEERS`].
    pub(super) fn in_namespace<'s>(&'s self, namespace: Option<&'s str>, role: Role) -> Vec<&'s Server<'a>> {
        let all: &'s BTreeMap<Namespaced<'s, Role>, Vec<usize>> = &self.by_namespace;
        let servers_in = |namespace| self.servers_at(all.get(&(namespace, role)));
        let servers: Vec<&Server<'a>> = match namespace {
            Some(_) => servers_in(namespace).chain(servers_in(None)).take(MAX_PEERS + 1).collect(),
            None => self.servers_with_role(role).take(MAX_PEERS + 1).collect(),
        };
        if servers.len() > MAX_PEERS { Vec::new() } else { servers }
    }

    /// Returns the servers that share a Pod with `server`, including itself.
    pub(super) fn servers_in_pod<'s>(
        &'s self,
        server: &Server<'_>,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.servers_at(self.by_workload.get(&server.part.workload))
    }

    pub(super) fn pod_has_role(&self, server: &Server<'_>, role: Role) -> bool {
        self.servers_in_pod(server).any(|other| other.role == role)
    }

    /// Returns the servers whose Pods a Service selects.
    pub(super) fn backends<'s>(
        &'s self,
        service: &Service,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.servers_at(self.by_service.get(&service.place).map(|(_, indexes)| indexes))
    }

    /// Returns the Services that select at least one server.
    pub(super) fn services(&self) -> impl Iterator<Item = &'a Service> {
        self.by_service.values().map(|(service, _)| *service)
    }

    /// Finds a Service that is in `namespace` or has no namespace. `None` searches all namespaces.
    pub(super) fn service(&self, namespace: Option<&str>, name: &str) -> Option<&'a Service> {
        find_by_name(&self.services, namespace, name, |service| &service.identity)
    }

    /// Finds a StatefulSet by namespace and name, with the same rules as [`Self::service`].
    pub(super) fn stateful_set(&self, namespace: Option<&str>, name: &str) -> Option<&'a Workload> {
        find_by_name(&self.stateful_sets, namespace, name, |workload| &workload.identity)
    }

    /// Returns the location of a field of a Service port, or of the port if the field is absent.
    pub(super) fn port_location(&self, service: &Service, port: &ServicePort, field: &str) -> Option<Location> {
        let node = self.object(&service.place)?.get("spec")?.items("ports").get(port.index)?;
        node.get(field).unwrap_or(node).location
    }
}

fn index_entries<'a, T>(identity: &'a Identity, object: &'a T) -> [(Namespaced<'a, &'a str>, &'a T); 2] {
    [identity.namespace.as_deref(), None].map(|namespace| ((namespace, identity.name.as_str()), object))
}

fn find_by_name<'a, 'k, T>(
    all: &BTreeMap<Namespaced<'k, &'k str>, &'a T>,
    namespace: Option<&'k str>,
    name: &'k str,
    identity: fn(&T) -> &Identity,
) -> Option<&'a T> {
    let anywhere = || all.get(&(None, name)).filter(|object| identity(object).namespace.is_none());
    all.get(&(namespace, name)).or_else(anywhere).copied()
}

impl UnmountedConfigMap {
    fn new(sources: &Sources, path: &ObjectPath, object: &Node, version: Option<Version>) -> Option<Self> {
        let data = object.get("data").and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        let mut texts = data.flat_map(|entry| [entry.key.as_str()].into_iter().chain(entry.value.as_str()));
        if !texts.any(|text| {
            !is_unrelated(text.as_bytes()) || may_contain_config_file(text.as_bytes()) || may_hold_passwords(text)
        }) && object.get("binaryData").is_none()
        {
            return None;
        }
        let map = ConfigMap::new(path.clone(), Identity::from_object(object), object);
        let files = map
            .entries
            .iter()
            .filter_map(|text| Some(Settings { version, ..Settings::from_file(sources, config_role(text)?, text) }))
            .collect();
        Some(Self { map, files })
    }
}
