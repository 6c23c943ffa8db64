//! Looks at objects one after another and puts together what they tell.

use crate::diagnostic::{Sentence, say};
use std::collections::{BTreeMap, BTreeSet};

use super::by_namespace::ByNamespace;
use super::config::{Config, ConfigMap, FileId};
use super::container::{Around, Container, fact};
use super::evidence::{Evidence, Sign, Weight};
use super::files::Files;
use super::live::{self, Live};
use super::network::{Budget, Ingress, Service};
use super::operated::{OPERATOR, Operated};
use super::pinned::NodeVolumes;
use super::scaler::Scaler;
use super::traits::Traits;
use super::volume::{self, Volume, VolumeSource};
use super::{Environment, Found, Place, Workload, scaler, store};
use crate::cluster::{Fact, Role};
use crate::k8s::documents::{self, Document, Identity, Object, Origin};
use crate::yaml::{FieldPath, Node};

mod detail;
mod missing;
mod parts;
mod sidecar;

pub(crate) use detail::Detail;

/// Looks at the objects of a stream, one after another.
#[derive(Debug, Default)]
pub struct Finder {
    candidates: Vec<Candidate>,
    services: Vec<Service>,
    ingresses: Vec<Ingress>,
    budgets: Vec<Budget>,
    maps: Vec<(Place, Identity)>,
    node_volumes: NodeVolumes,
    /// The claims that stand by themselves, with what they ask for.
    claims: Claims,
    scalers: Vec<Scaler>,
    betas: Vec<(Fact<String>, Identity)>,
    disks: BTreeSet<String>,
    node_ports: BTreeMap<u16, Identity>,
    traits: BTreeMap<Place, Traits>,
    live: Live,
    detail: Detail,
}

/// By namespace and name.
type Claims = BTreeMap<(Option<String>, String), Fact<u64>>;

/// A workload that can be of RocketMQ.
#[derive(Clone, Debug)]
struct Candidate {
    workload: Workload,
    containers: Vec<Container>,
    resource: Option<Evidence>,
}

impl Finder {
    /// Returns a finder that keeps only so much detail.
    pub(crate) fn with(detail: Detail) -> Self {
        Self { detail, ..Self::default() }
    }

    /// Allocates room for so many workloads and Services, so that their lists need not grow.
    pub(crate) fn reserve(&mut self, workloads: usize, services: usize) {
        self.candidates.reserve_exact(workloads);
        self.services.reserve_exact(services);
    }

    /// Looks at the objects of a document; `number` is that by which it is asked for again.
    pub fn look(&mut self, number: usize, document: &Document<'_>, node: &Node) {
        let origin = Origin::of(document, node);
        for object in documents::objects(node) {
            self.object(Place { document: number, path: object.path.clone() }, &origin, &object);
        }
    }

    fn object(&mut self, place: Place, origin: &Origin, object: &Object<'_>) {
        let identity = &object.identity;
        self.live.look(object);
        let version =
            object.node.get("apiVersion").filter(|version| version.as_str().is_some_and(|it| it.contains("beta")));
        self.betas.extend(version.and_then(|version| {
            let name = version.as_str()?.to_owned();
            Some((fact(name, &FieldPath::from(["apiVersion"]), version), identity.clone()))
        }));
        if identity.is_kind("", "ConfigMap") || ConfigMap::lacks_kind(object.node) {
            self.maps.push((place, identity.clone()));
        } else if identity.is_kind("", "Service") {
            self.service(Service::of(place, identity.clone(), object.node));
        } else if Ingress::KINDS.contains(&identity.kind.as_str()) {
            self.ingresses.push(Ingress::of(place, identity.clone(), object.node));
        } else if identity.is_kind("storage.k8s.io", "StorageClass") {
            let provisioner = object.node.get("provisioner").and_then(Node::as_str).unwrap_or_default();
            let is_disk = store::DISKS.iter().any(|word| provisioner.contains(word));
            self.disks.extend(is_disk.then(|| identity.name.clone()));
        } else if identity.is_kind("policy", "PodDisruptionBudget") {
            self.budgets.push(Budget::of(identity.clone(), object.node));
        } else if identity.is_kind("", "PersistentVolume") {
            self.node_volumes.add(object.node);
        } else if identity.is_kind("", "PersistentVolumeClaim") {
            let size = object.node.get("spec").and_then(volume::claimed);
            self.claims.extend(size.map(|size| ((identity.namespace.clone(), identity.name.clone()), size)));
        } else if identity.is_kind("autoscaling", "HorizontalPodAutoscaler") {
            self.scalers.extend(Scaler::of(identity.clone(), object.node));
        } else {
            self.workload(place, origin, object);
        }
    }

    fn service(&mut self, service: Service) {
        for port in service.ports.iter().filter_map(|port| port.node_port.as_ref()) {
            self.node_ports.entry(port.value).or_insert_with(|| service.identity.clone());
        }
        self.services.push(self.detail.trim(service));
    }

    fn workload(&mut self, place: Place, origin: &Origin, object: &Object<'_>) {
        let pod = Workload::pod(object);
        let operated = if pod.is_none() { Operated::of(object) } else { None };
        let resource = operated.as_ref().map(|operated| resource(object, operated.role));
        if pod.is_none() && resource.is_none() {
            return;
        }
        // A resource of the operator has the fields of a Pod.
        let (path, pod) = pod.unwrap_or((place.path.clone(), object.node));
        let spec = pod.get("spec").unwrap_or(pod);
        let volumes = volume::volumes(object.node, spec);
        let around = Around {
            volumes: &volumes,
            workload: &object.identity.name,
            init: spec.items("initContainers"),
            user: store::user(spec),
        };
        let list = path.key("spec").key("containers");
        let nodes = spec.items("containers");
        let containers = nodes.iter().enumerate().map(|(i, node)| Container::of(node, list.clone().index(i), &around));
        let mut containers: Vec<Container> = containers.filter(|container| container.is_candidate(&volumes)).collect();
        // People come through it to the others.
        if nodes
            .iter()
            .any(|node| node.get("image").and_then(Node::as_str).is_some_and(|image| image.contains("oauth")))
        {
            for container in &mut containers {
                container.asks_for_login = true;
            }
        }
        if containers.is_empty() && resource.is_none() {
            return;
        }
        let environments = containers.iter().map(|container| &container.environment);
        let environments = environments.chain(operated.iter().map(|operated| &operated.environment));
        let variables = environments.flat_map(Environment::config_maps).cloned().collect();
        // Of the volumes of such a resource, only the operator knows where they are mounted.
        let volumes =
            volumes.into_iter().filter(|volume| operated.is_none() || volume.config_maps().is_empty()).collect();
        self.traits.insert(place.clone(), Traits::new(object.node, spec));
        let mut workload = Workload { variables, ..Workload::of(object, place, pod, volumes, operated) };
        workload.template = origin.template().map(str::to_owned);
        self.detail.reduce(&mut workload, &mut containers);
        containers.shrink_to_fit();
        workload.volumes.shrink_to_fit();
        self.candidates.push(self.detail.trim(Candidate { workload, containers, resource }));
    }

    /// Leaves out what other workloads of the stream have made: `kubectl get all` prints these too.
    fn leave_owned(&mut self) {
        let name = |identity: &Identity| (identity.namespace.clone(), identity.kind.clone(), identity.name.clone());
        let all: BTreeSet<_> = self.candidates.iter().map(|candidate| name(&candidate.workload.identity)).collect();
        self.candidates.retain(|Candidate { workload, .. }| {
            let mut owners = workload.owner.iter().flat_map(live::owners);
            !owners.any(|(kind, name)| all.contains(&(workload.identity.namespace.clone(), kind, name)))
        });
    }

    /// Puts together what was seen; `read` reads a document again, for the `ConfigMaps` in it that matter.
    pub fn finish(mut self, read: &mut dyn FnMut(usize) -> Option<Node>) -> Found {
        self.leave_owned();
        scaler::scale(&self.scalers, self.candidates.iter_mut().map(|candidate| &mut candidate.workload));
        let workloads = self.candidates.iter().map(|candidate| &candidate.workload);
        let config_maps = config_maps(&self::used(workloads), &self.maps, self.detail, read);
        self.services.shrink_to_fit();
        let mut found = Found {
            services: self.services,
            ingresses: self.ingresses,
            budgets: self.budgets,
            betas: self.betas,
            disks: self.disks,
            node_ports: self.node_ports,
            node_volumes: self.node_volumes,
            traits: self.traits,
            live: self.live,
            ..Found::default()
        };
        let files = Files::of(&config_maps);
        found.parts.reserve_exact(self.candidates.len());
        let mut count = 0;
        // Collecting reuses the allocation of the candidates.
        let workloads = self.candidates.into_iter().filter_map(|candidate| {
            let (workload, mut parts) = parts::recognise(candidate, count, &files, &mut found.unsure);
            if parts.is_empty() {
                return None;
            }
            if self.detail != Detail::Full {
                for part in &mut parts {
                    part.evidence = Vec::new();
                }
            }
            found.parts.extend(parts);
            count += 1;
            Some(workload)
        });
        found.workloads = workloads.collect();
        found.workloads.shrink_to_fit();
        drop(files);
        for workload in &mut found.workloads {
            measure(workload, &self.claims);
        }
        let (used, mounting) = (used(found.workloads.iter()), mounting(found.workloads.iter()));
        let mounted: Vec<bool> = config_maps.iter().map(|map| is_mounted(&used, &map.identity)).collect();
        found.config_maps = config_maps;
        found.forget(&mounted);
        let is_unread = |(_, identity): &&(Place, Identity)| !is_mounted(&mounting, identity);
        found.unmounted = self.maps.iter().filter(is_unread).map(|(place, _)| place.clone()).collect();
        let loss = |workload| found.parts_of(workload).find_map(|part| found.loss(part, workload));
        let losses: Vec<Option<Sentence>> = found.workloads.iter().map(loss).collect();
        for (workload, loss) in found.workloads.iter_mut().zip(losses) {
            workload.loss = loss;
        }
        found
    }
}

/// Returns the sign of a resource of the operator.
fn resource(object: &Object<'_>, role: Role) -> Evidence {
    let location = object.node.get("kind").and_then(|kind| kind.location);
    let text = say!("it is a `{}` of the group `{}`", object.identity.kind, OPERATOR);
    Evidence { sign: Sign::Resource, weight: Weight::Strong, role: Some(role), text, location }
}

/// Returns workloads by the names of the `ConfigMaps` that they mount.
pub(super) fn mounting<'a>(workloads: impl Iterator<Item = &'a Workload>) -> ByNamespace {
    let mut mounting = ByNamespace::default();
    for (number, workload) in workloads.enumerate() {
        for source in workload.volumes.iter().flat_map(Volume::config_maps) {
            mounting.add(workload.identity.namespace.as_deref(), &source.name, number);
        }
    }
    mounting
}

/// Returns workloads by the names of all `ConfigMaps` that they read, as files or as variables.
fn used<'a>(workloads: impl Iterator<Item = &'a Workload> + Clone) -> ByNamespace {
    let mut used = mounting(workloads.clone());
    for (number, workload) in workloads.enumerate() {
        for name in &workload.variables {
            used.add(workload.identity.namespace.as_deref(), name, number);
        }
    }
    used
}

fn is_mounted(mounting: &ByNamespace, map: &Identity) -> bool {
    mounting.of(map.namespace.as_deref(), [map.name.clone()]).next().is_some()
}

/// Reads the `ConfigMaps` that are mounted.
fn config_maps(
    mounting: &ByNamespace,
    maps: &[(Place, Identity)],
    detail: Detail,
    read: &mut dyn FnMut(usize) -> Option<Node>,
) -> Vec<ConfigMap> {
    let wanted: Vec<&(Place, Identity)> = maps.iter().filter(|(_, identity)| is_mounted(mounting, identity)).collect();
    let mut found = Vec::with_capacity(wanted.len());
    for of_document in wanted.chunk_by(|(one, _), (other, _)| one.document == other.document) {
        let Some(document) = of_document.first().and_then(|(place, _)| read(place.document)) else { continue };
        for (place, identity) in of_document {
            let Some(node) = document.at(&place.path) else { continue };
            found.push(detail.trim(ConfigMap::of(place.clone(), identity.clone(), node)));
        }
    }
    found
}

/// Gives each volume the size of the claim that it names.
fn measure(workload: &mut Workload, claims: &Claims) {
    for volume in &mut workload.volumes {
        if let VolumeSource::Claim(Some(name)) = &volume.source {
            volume.claim_size = claims.get(&(workload.identity.namespace.clone(), name.clone())).cloned();
        }
    }
}

impl Found {
    /// Drops the `ConfigMaps` that no part mounts.
    fn forget(&mut self, mounted: &[bool]) {
        let mut count = 0;
        let number = |is_kept: &bool| {
            count += usize::from(*is_kept);
            count - usize::from(*is_kept)
        };
        let before: Vec<usize> = mounted.iter().map(number).collect();
        for part in &mut self.parts {
            let read = match &mut part.config {
                Config::Files(files) => files.as_mut_slice(),
                Config::None | Config::Unknown(_) => &mut [],
            };
            for file in read.iter_mut().chain(&mut part.mounted).filter(|file| **file != FileId::SHIPPED) {
                file.map = before.get(file.map).copied().unwrap_or_default();
            }
        }
        let mut kept = mounted.iter();
        self.config_maps.retain(|_| kept.next().copied().unwrap_or_default());
    }
}
