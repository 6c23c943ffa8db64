//! What a rule sees: the servers of RocketMQ, and what stands around them.

use std::collections::{BTreeMap, BTreeSet};

use super::kind::{config_of, may_hold_passwords};
use super::server::Server;
use super::settings::Settings;
use crate::analysis::discovery::{ConfigMap, ConfigText, Found, Place, Service, ServicePort, Workload};
use crate::cluster::Role;
use crate::diagnostic::source::{Location, Sources};
use crate::k8s::documents::{Identity, Object, has_settings, is_foreign, objects};
use crate::rocketmq::Version;
use crate::yaml::{Mapping, Node};

/// More servers of one role in one namespace are no single cluster, and each would be compared with all the others.
const MOST_NEAR: usize = 64;

/// A namespace, or none, with something in it.
type In<'a, T> = (Option<&'a str>, T);

pub(super) struct Scene<'a> {
    pub(super) found: &'a Found,
    pub(super) sources: &'a Sources,
    pub(super) servers: Vec<Server<'a>>,
    /// The `ConfigMaps` that no Pod mounts, as far as something of RocketMQ stands in them.
    pub(super) unmounted: Vec<Unmounted>,
    /// The config files beside the manifests that no server is known to read.
    pub(super) loose: Vec<Settings>,
    documents: &'a [Node],
    /// The servers in the Pods of each workload, behind each Service, and of each role: there can be thousands of all.
    in_pods: BTreeMap<usize, Vec<usize>>,
    behind: BTreeMap<&'a Place, (&'a Service, Vec<usize>)>,
    of_role: BTreeMap<Role, Vec<usize>>,
    in_namespace: BTreeMap<In<'a, Role>, Vec<usize>>,
    /// By namespace and name, and by name alone.
    services: BTreeMap<In<'a, &'a str>, &'a Service>,
    stateful: BTreeMap<In<'a, &'a str>, &'a Workload>,
}

/// A `ConfigMap` that no Pod mounts, with the config files in it.
pub(super) struct Unmounted {
    pub(super) map: ConfigMap,
    pub(super) files: Vec<Settings>,
}

impl<'a> Scene<'a> {
    pub(super) fn of(
        found: &'a Found,
        sources: &'a Sources,
        documents: &'a [Node],
        files: &[(Role, ConfigText)],
    ) -> Self {
        let object = |place: &Place| documents.get(place.document)?.at(&place.path);
        let servers = found
            .parts
            .iter()
            .filter_map(|part| Server::of(found, sources, part, object(&found.workload(part)?.place)?));
        let mut servers: Vec<Server<'a>> = servers.collect();
        servers.shrink_to_fit();
        let read: BTreeSet<_> = servers
            .iter()
            .flat_map(|server| server.part.files())
            .filter_map(|id| found.file(*id)?.text.location)
            .collect();
        let loose = files.iter().filter(|(_, file)| file.text.location.is_none_or(|place| !read.contains(&place)));
        // The operator mounts the file of its brokers itself.
        let mut operated = found.workloads.iter().filter_map(|workload| workload.operated.as_ref());
        let version =
            operated.find(|one| one.role == Role::Broker).and_then(|one| one.image.as_ref()?.likely_version());
        let mut scene = Self {
            found,
            sources,
            servers: Vec::new(),
            unmounted: found
                .unmounted
                .iter()
                .filter_map(|place| Unmounted::of(sources, place, object(place)?, version))
                .collect(),
            loose: loose.map(|(role, file)| Settings::of_file(sources, *role, file)).collect(),
            documents,
            in_pods: BTreeMap::new(),
            behind: BTreeMap::new(),
            of_role: BTreeMap::new(),
            in_namespace: BTreeMap::new(),
            services: BTreeMap::new(),
            stateful: BTreeMap::new(),
        };
        scene.services.extend(found.services.iter().flat_map(|service| by_name(&service.identity, service)));
        let stateful = found.workloads.iter().filter(|workload| workload.is_stateful());
        scene.stateful.extend(stateful.flat_map(|workload| by_name(&workload.identity, workload)));
        for (number, server) in servers.iter().enumerate() {
            scene.in_pods.entry(server.part.workload).or_default().push(number);
            scene.of_role.entry(server.role).or_default().push(number);
            scene.in_namespace.entry((server.namespace(), server.role)).or_default().push(number);
            for service in found.services_of(server.workload) {
                scene.behind.entry(&service.place).or_insert_with(|| (service, Vec::new())).1.push(number);
            }
        }
        Self { servers, ..scene }
    }

    pub(super) fn object(&self, place: &Place) -> Option<&'a Node> {
        self.documents.get(place.document)?.at(&place.path)
    }

    /// Returns every object in the input, including those that are unrelated to RocketMQ.
    pub(super) fn objects(&self) -> impl Iterator<Item = Object<'a>> + use<'a> {
        self.documents.iter().flat_map(objects)
    }

    fn numbered<'s>(&'s self, numbers: Option<&'s Vec<usize>>) -> impl Iterator<Item = &'s Server<'a>> + Clone {
        numbers.into_iter().flatten().filter_map(|number| self.servers.get(*number))
    }

    pub(super) fn of_role(&self, role: Role) -> impl Iterator<Item = &Server<'a>> + Clone {
        self.numbered(self.of_role.get(&role))
    }

    /// Returns the servers of a role that are in a namespace or can come into it; none where they are too many.
    pub(super) fn near<'s>(&'s self, namespace: Option<&'s str>, role: Role) -> Vec<&'s Server<'a>> {
        let all: &'s BTreeMap<In<'s, Role>, Vec<usize>> = &self.in_namespace;
        let of = |namespace| self.numbered(all.get(&(namespace, role)));
        let near: Vec<&Server<'a>> = match namespace {
            Some(_) => of(namespace).chain(of(None)).take(MOST_NEAR + 1).collect(),
            None => self.of_role(role).take(MOST_NEAR + 1).collect(),
        };
        if near.len() > MOST_NEAR { Vec::new() } else { near }
    }

    /// Returns the servers in the Pods of one, itself included.
    pub(super) fn in_pod_of<'s>(
        &'s self,
        server: &Server<'_>,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.numbered(self.in_pods.get(&server.part.workload))
    }

    pub(super) fn has_in_pod(&self, server: &Server<'_>, role: Role) -> bool {
        self.in_pod_of(server).any(|other| other.role == role)
    }

    /// Returns the servers whose Pods stand behind a Service.
    pub(super) fn behind<'s>(
        &'s self,
        service: &Service,
    ) -> impl Iterator<Item = &'s Server<'a>> + Clone + use<'s, 'a> {
        self.numbered(self.behind.get(&service.place).map(|(_, numbers)| numbers))
    }

    /// Returns the Services with one of these servers behind them.
    pub(super) fn services(&self) -> impl Iterator<Item = &'a Service> {
        self.behind.values().map(|(service, _)| *service)
    }

    /// Returns the Service of this name in a namespace, or one that can come into it; without a namespace, in any.
    pub(super) fn service(&self, namespace: Option<&str>, name: &str) -> Option<&'a Service> {
        named(&self.services, namespace, name, |service| &service.identity)
    }

    /// The same for a StatefulSet.
    pub(super) fn stateful(&self, namespace: Option<&str>, name: &str) -> Option<&'a Workload> {
        named(&self.stateful, namespace, name, |workload| &workload.identity)
    }

    /// Returns the place of a field of a port of a Service, or else that of the port.
    pub(super) fn place_of(&self, service: &Service, port: &ServicePort, field: &str) -> Option<Location> {
        let node = self.object(&service.place)?.get("spec")?.items("ports").get(port.index)?;
        node.get(field).unwrap_or(node).location
    }
}

fn by_name<'a, T>(identity: &'a Identity, thing: &'a T) -> [(In<'a, &'a str>, &'a T); 2] {
    [identity.namespace.as_deref(), None].map(|namespace| ((namespace, identity.name.as_str()), thing))
}

fn named<'a, 'k, T>(
    all: &BTreeMap<In<'k, &'k str>, &'a T>,
    namespace: Option<&'k str>,
    name: &'k str,
    of: fn(&T) -> &Identity,
) -> Option<&'a T> {
    let anywhere = || all.get(&(None, name)).filter(|thing| of(thing).namespace.is_none());
    all.get(&(namespace, name)).or_else(anywhere).copied()
}

impl Unmounted {
    fn of(sources: &Sources, place: &Place, object: &Node, version: Option<Version>) -> Option<Self> {
        let data = object.get("data").and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        let mut texts = data.flat_map(|entry| [entry.key.as_str()].into_iter().chain(entry.value.as_str()));
        if !texts.any(|text| !is_foreign(text.as_bytes()) || has_settings(text.as_bytes()) || may_hold_passwords(text))
            && object.get("binaryData").is_none()
        {
            return None;
        }
        let map = ConfigMap::of(place.clone(), Identity::of(object), object);
        let files = map
            .entries
            .iter()
            .filter_map(|text| Some(Settings { version, ..Settings::of_file(sources, config_of(text)?, text) }))
            .collect();
        Some(Self { map, files })
    }
}
