//! Collects data from one object at a time, and combines it into the inventory.

use crate::diagnostic::{Message, msg};
use std::collections::{BTreeMap, BTreeSet};

use super::autoscaler::Autoscaler;
use super::by_namespace::ByNamespace;
use super::config::{Config, ConfigMap, FileId};
use super::container::{Container, PodContext};
use super::evidence::{Evidence, EvidenceKind, Weight};
use super::fact::fact;
use super::files::ConfigFileIndex;
use super::live::{self, LiveObjects};
use super::network::{DisruptionBudget, Ingress, Service};
use super::operator::{OPERATOR_API_GROUP, OperatorManaged};
use super::pinned::LocalVolumeNodes;
use super::volume::{self, VolumeSource};
use super::workload::index_by_mounted_map;
use super::workload_facts::WorkloadFacts;
use super::{Environment, Inventory, ObjectPath, Workload, autoscaler, store};
use crate::cluster::{Fact, Role};
use crate::k8s::documents::{self, Document, Identity, Object, Origin};
use crate::k8s::view::PodSpec;
use crate::yaml::{FieldPath, Node};

mod components;
mod detail;
mod missing;
mod sidecar;

pub(crate) use detail::DetailLevel;

/// Builds the inventory from documents that it receives one at a time.
#[derive(Debug, Default)]
pub struct Finder {
    candidates: Vec<CandidateWorkload>,
    services: Vec<Service>,
    ingresses: Vec<Ingress>,
    budgets: Vec<DisruptionBudget>,
    /// The position and identity of each `ConfigMap`. `finish` reads the content of those in use.
    maps: Vec<(ObjectPath, Identity)>,
    node_volumes: LocalVolumeNodes,
    /// The requested size of each standalone PVC.
    pvc_sizes: PvcSizes,
    autoscalers: Vec<Autoscaler>,
    /// The objects with a beta `apiVersion`, each with that version.
    betas: Vec<(Fact<String>, Identity)>,
    /// The names of the storage classes that provision block volumes.
    block_storage_classes: BTreeSet<String>,
    /// The node ports, each with the first Service that uses it.
    node_ports: BTreeMap<u16, Identity>,
    workload_facts: BTreeMap<ObjectPath, WorkloadFacts>,
    live: LiveObjects,
    detail: DetailLevel,
}

/// PVC sizes by namespace and name.
type PvcSizes = BTreeMap<(Option<String>, String), Fact<u64>>;

/// A workload that may belong to RocketMQ.
#[derive(Clone, Debug)]
struct CandidateWorkload {
    workload: Workload,
    containers: Vec<Container>,
    /// Set if the workload is a custom resource of the RocketMQ operator.
    operator_evidence: Option<Evidence>,
}

impl Finder {
    /// Returns a finder that keeps only this level of detail.
    pub(crate) fn with_detail(detail: DetailLevel) -> Self {
        Self { detail, ..Self::default() }
    }

    /// Preallocates for this many workloads and Services.
    pub(crate) fn reserve(&mut self, workloads: usize, services: usize) {
        self.candidates.reserve_exact(workloads);
        self.services.reserve_exact(services);
    }

    /// Adds the objects of a document. [`Finder::finish`] may load the document again by `document_index`.
    pub fn add_document(&mut self, document_index: usize, document: &Document<'_>, node: &Node) {
        let origin = Origin::from_document(document, node);
        for object in documents::objects(node) {
            self.add_object(ObjectPath { document: document_index, path: object.path.clone() }, &origin, &object);
        }
    }

    /// Records an object according to its kind. An object of any other kind is examined as a possible workload.
    fn add_object(&mut self, object_path: ObjectPath, origin: &Origin, object: &Object<'_>) {
        let identity = &object.identity;
        self.live.add(object);
        if let Some(field) = object.node.get("apiVersion")
            && let Some(api_version) = field.as_str()
            && api_version.contains("beta")
        {
            self.betas.push((fact(api_version.to_owned(), &FieldPath::from(["apiVersion"]), field), identity.clone()));
        }
        if identity.is_kind("", "ConfigMap") || ConfigMap::lacks_kind(object.node) {
            self.maps.push((object_path, identity.clone()));
        } else if identity.is_kind("", "Service") {
            self.add_service(Service::new(object_path, identity.clone(), object.node));
        } else if Ingress::ROUTE_KINDS.contains(&identity.kind.as_str()) {
            self.ingresses.push(Ingress::new(object_path, identity.clone(), object.node));
        } else if identity.is_kind("storage.k8s.io", "StorageClass") {
            let provisioner = object.node.get("provisioner").and_then(Node::as_str).unwrap_or_default();
            let is_block_storage = store::BLOCK_PROVISIONERS.iter().any(|word| provisioner.contains(word));
            if is_block_storage {
                self.block_storage_classes.insert(identity.name.clone());
            }
        } else if identity.is_kind("policy", "PodDisruptionBudget") {
            self.budgets.push(DisruptionBudget::new(identity.clone(), object.node));
        } else if identity.is_kind("", "PersistentVolume") {
            self.node_volumes.add(object.node);
        } else if identity.is_kind("", "PersistentVolumeClaim") {
            let size = object.node.get("spec").and_then(volume::requested_size);
            self.pvc_sizes.extend(size.map(|size| ((identity.namespace.clone(), identity.name.clone()), size)));
        } else if identity.is_kind("autoscaling", "HorizontalPodAutoscaler") {
            self.autoscalers.extend(Autoscaler::new(identity.clone(), object.node));
        } else {
            self.add_workload(object_path, origin, object);
        }
    }

    fn add_service(&mut self, service: Service) {
        for port in service.ports.iter().filter_map(|port| port.node_port.as_ref()) {
            self.node_ports.entry(port.value).or_insert_with(|| service.identity.clone());
        }
        self.services.push(self.detail.shrink(service));
    }

    /// Records an object as a candidate workload if one of its containers may run RocketMQ, or if it is a custom
    /// resource of the RocketMQ operator. Ignores any other object.
    fn add_workload(&mut self, object_path: ObjectPath, origin: &Origin, object: &Object<'_>) {
        let (template_path, template, managed) = if let Some((path, template)) = Workload::pod_template(object) {
            (path, template, None)
        } else {
            let Some(managed) = OperatorManaged::from_object(object) else { return };
            // An operator resource has Pod fields such as `volumes` directly in its spec, so it is its own template.
            (object_path.path.clone(), object.node, Some(managed))
        };
        let operator_evidence = managed.as_ref().map(|managed| resource_evidence(object, managed.role));
        let spec = PodSpec::new(template.get("spec").unwrap_or(template));
        let volumes = volume::volumes(object.node, spec);
        let pod_context = PodContext { volumes: &volumes, workload: &object.identity.name, spec };
        let containers_path = template_path.key("spec").key("containers");
        let containers = spec
            .containers()
            .enumerate()
            .map(|(index, node)| Container::new(node, containers_path.clone().index(index), &pod_context));
        let mut containers: Vec<Container> =
            containers.filter(|container| container.may_be_rocketmq(&volumes)).collect();
        // An OAuth proxy sidecar authenticates the users of the other containers.
        if spec.containers().any(|container| container.image().is_some_and(|image| image.contains("oauth"))) {
            for container in &mut containers {
                container.asks_for_login = true;
            }
        }
        if containers.is_empty() && operator_evidence.is_none() {
            return;
        }
        let environments = containers.iter().map(|container| &container.environment);
        let environments = environments.chain(managed.iter().map(|managed| &managed.environment));
        let env_config_maps = environments.flat_map(Environment::config_maps).cloned().collect();
        // The operator decides where the volumes of its resources are mounted, so their ConfigMaps are ignored.
        let volumes =
            volumes.into_iter().filter(|volume| managed.is_none() || volume.config_maps().is_empty()).collect();
        let facts = WorkloadFacts::new(object.node, spec);
        // An absent entry reads as the default, and takes no memory.
        if facts != WorkloadFacts::default() {
            self.workload_facts.insert(object_path.clone(), facts);
        }
        let mut workload =
            Workload { variables: env_config_maps, ..Workload::new(object, object_path, template, volumes, managed) };
        workload.template = origin.template().map(str::to_owned);
        self.detail.clear_unused_fields(&mut workload, &mut containers);
        containers.shrink_to_fit();
        workload.volumes.shrink_to_fit();
        self.candidates.push(self.detail.shrink(CandidateWorkload { workload, containers, operator_evidence }));
    }

    /// Removes workloads whose owner is also in the input, such as the Pods and `ReplicaSets` from `kubectl get all`.
    fn remove_owned_workloads(&mut self) {
        let key_of = |identity: &Identity| (identity.namespace.clone(), identity.kind.clone(), identity.name.clone());
        let workload_keys: BTreeSet<_> =
            self.candidates.iter().map(|candidate| key_of(&candidate.workload.identity)).collect();
        self.candidates.retain(|CandidateWorkload { workload, .. }| {
            let mut owners = workload.owner.iter().flat_map(live::owner_chain);
            !owners.any(|(kind, name)| workload_keys.contains(&(workload.identity.namespace.clone(), kind, name)))
        });
    }

    /// Builds the inventory. Calls `read_document` with a document index to load each `ConfigMap` that a workload uses.
    pub fn finish(mut self, read_document: &mut dyn FnMut(usize) -> Option<Node>) -> Inventory {
        self.remove_owned_workloads();
        autoscaler::apply_to_workloads(
            &self.autoscalers,
            self.candidates.iter_mut().map(|candidate| &mut candidate.workload),
        );
        let workloads = self.candidates.iter().map(|candidate| &candidate.workload);
        let config_maps = read_config_maps(&index_by_config_map(workloads), &self.maps, self.detail, read_document);
        self.services.shrink_to_fit();
        let mut inventory = Inventory {
            services: self.services,
            ingresses: self.ingresses,
            budgets: self.budgets,
            betas: self.betas,
            disks: self.block_storage_classes,
            node_ports: self.node_ports,
            node_volumes: self.node_volumes,
            workload_facts: self.workload_facts,
            live: self.live,
            ..Inventory::default()
        };
        let files = ConfigFileIndex::new(&config_maps);
        inventory.parts.reserve_exact(self.candidates.len());
        let mut workload_index = 0;
        // `collect` reuses the allocation of `self.candidates` for the workloads.
        let workloads = self.candidates.into_iter().filter_map(|candidate| {
            let (workload, mut components) =
                components::identify_components(candidate, workload_index, &files, &mut inventory.unsure);
            if components.is_empty() {
                return None;
            }
            if self.detail != DetailLevel::Full {
                for component in &mut components {
                    component.evidence = Vec::new();
                }
            }
            inventory.parts.extend(components);
            workload_index += 1;
            Some(workload)
        });
        inventory.workloads = workloads.collect();
        inventory.workloads.shrink_to_fit();
        drop(files);
        for workload in &mut inventory.workloads {
            set_pvc_sizes(workload, &self.pvc_sizes);
        }
        inventory.keep_used_config_maps(config_maps, &self.maps);
        inventory.record_restart_loss_reasons();
        inventory
    }
}

/// Returns the evidence that an object is a resource of the RocketMQ operator.
fn resource_evidence(object: &Object<'_>, role: Role) -> Evidence {
    let location = object.node.get("kind").and_then(|kind| kind.location);
    let text = msg!("it is a `{}` in API group `{}`", object.identity.kind, OPERATOR_API_GROUP);
    Evidence { sign: EvidenceKind::Resource, weight: Weight::Strong, role: Some(role), text, location }
}

/// Indexes workloads by the names of all `ConfigMaps` that they read, as files or as environment variables.
fn index_by_config_map<'a>(workloads: impl Iterator<Item = &'a Workload> + Clone) -> ByNamespace {
    let mut used = index_by_mounted_map(workloads.clone());
    for (index, workload) in workloads.enumerate() {
        // `variables` lists the names of the `ConfigMaps` that provide environment variables.
        for name in &workload.variables {
            used.add(workload.identity.namespace.as_deref(), name, index);
        }
    }
    used
}

/// Returns true if at least one workload in `workloads_by_map` refers to `map`.
fn is_referenced(workloads_by_map: &ByNamespace, map: &Identity) -> bool {
    workloads_by_map.get(map.namespace.as_deref(), [map.name.clone()]).next().is_some()
}

/// Reads the `ConfigMaps` that the workloads use.
fn read_config_maps(
    workloads_by_map: &ByNamespace,
    maps: &[(ObjectPath, Identity)],
    detail: DetailLevel,
    read_document: &mut dyn FnMut(usize) -> Option<Node>,
) -> Vec<ConfigMap> {
    let used: Vec<&(ObjectPath, Identity)> =
        maps.iter().filter(|(_, identity)| is_referenced(workloads_by_map, identity)).collect();
    let mut config_maps = Vec::with_capacity(used.len());
    // Load each document once, even if it is a `List` of several `ConfigMaps`.
    for in_document in used.chunk_by(|(left, _), (right, _)| left.document == right.document) {
        let Some(document) = in_document.first().and_then(|(object_path, _)| read_document(object_path.document))
        else {
            continue;
        };
        for (object_path, identity) in in_document {
            let Some(node) = document.at(&object_path.path) else { continue };
            config_maps.push(detail.shrink(ConfigMap::new(object_path.clone(), identity.clone(), node)));
        }
    }
    config_maps
}

/// Sets the size of each volume that refers to a standalone PVC.
fn set_pvc_sizes(workload: &mut Workload, pvc_sizes: &PvcSizes) {
    for volume in &mut workload.volumes {
        if let VolumeSource::Claim(Some(name)) = &volume.source {
            volume.claim_size = pvc_sizes.get(&(workload.identity.namespace.clone(), name.clone())).cloned();
        }
    }
}

impl Inventory {
    /// Stores those of `config_maps` that a workload reads. Lists in `unmounted` those of `all_maps` that no workload
    /// mounts.
    fn keep_used_config_maps(&mut self, config_maps: Vec<ConfigMap>, all_maps: &[(ObjectPath, Identity)]) {
        let readers = index_by_config_map(self.workloads.iter());
        let is_used: Vec<bool> = config_maps.iter().map(|map| is_referenced(&readers, &map.identity)).collect();
        self.config_maps = config_maps;
        self.retain_config_maps(&is_used);

        let mounters = index_by_mounted_map(self.workloads.iter());
        let unmounted = all_maps.iter().filter(|(_, identity)| !is_referenced(&mounters, identity));
        self.unmounted = unmounted.map(|(object_path, _)| object_path.clone()).collect();
    }

    /// Stores in each workload's `loss` the reason why a restart can lose its data, if there is one.
    fn record_restart_loss_reasons(&mut self) {
        let loss_reason = |workload: &Workload| {
            self.components_of(workload).find_map(|component| self.restart_loss_reason(component, workload))
        };
        let reasons: Vec<Option<Message>> = self.workloads.iter().map(loss_reason).collect();
        for (workload, reason) in self.workloads.iter_mut().zip(reasons) {
            workload.loss = reason;
        }
    }

    /// Drops the `ConfigMaps` that no component uses, and renumbers the references to the rest. `is_used` has one entry
    /// for each element of `config_maps`.
    fn retain_config_maps(&mut self, is_used: &[bool]) {
        // The new index of a `ConfigMap` is the number of used ones before it.
        let mut new_indexes: Vec<usize> = Vec::with_capacity(is_used.len());
        let mut used_count = 0;
        for is_map_used in is_used {
            new_indexes.push(used_count);
            used_count += usize::from(*is_map_used);
        }
        for component in &mut self.parts {
            let config_files = match &mut component.config {
                Config::Files(files) => files.as_mut_slice(),
                Config::None | Config::Unknown(_) => &mut [],
            };
            for file in config_files.iter_mut().chain(&mut component.mounted).filter(|file| **file != FileId::SHIPPED) {
                file.map = new_indexes.get(file.map).copied().unwrap_or_default();
            }
        }
        let mut kept = is_used.iter();
        self.config_maps.retain(|_| kept.next().copied().unwrap_or_default());
    }
}
