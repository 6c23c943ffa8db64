//! Queries on [`Inventory`] for the objects related to a workload. An index keeps each query sublinear.

use std::collections::{BTreeMap, BTreeSet};

use super::by_namespace::ByNamespace;
use super::labels::{Labels, POD_NAME, Selector};
use super::large_group::LargeGroups;
use super::workload::index_by_mounted_map;
use super::{ConfigMap, DiscoveredComponent, DisruptionBudget, FileId, Inventory, ObjectPath, Role, Service, Workload};
use crate::cluster::Fact;
use crate::k8s::documents::Identity;

/// Lookup tables into [`Inventory`], built on the first query.
#[derive(Clone, Debug, Default)]
pub(super) struct InventoryIndex {
    /// Workloads by their [`lookup_keys`].
    workloads: ByNamespace,
    /// Workloads by their broker group. If a workload is defined twice, only the first definition is listed.
    groups: ByNamespace,
    /// The broker groups with many workloads.
    large_groups: LargeGroups,
    /// Services by the rarest label in their selector.
    services: ByNamespace,
    /// The NodePort and `LoadBalancer` Services, by the rarest label in their selector.
    external: ByNamespace,
    service_names: ByNamespace,
    /// Ingresses by their backend Services.
    ingresses: ByNamespace,
    /// `PodDisruptionBudgets` by the rarest label in their selector.
    budgets: ByNamespace,
    budget_names: ByNamespace,
    config_maps: ByNamespace,
    /// Workloads by the `ConfigMaps` that they mount.
    workloads_by_config_map: ByNamespace,
    /// Components by the config files that they read.
    readers: ByNamespace,
    /// Components by the config files that they mount.
    components_by_mounted_file: ByNamespace,
    /// For each workload, the workloads and Pods that its `spec.selector` matches.
    selector_matches: Vec<SelectedPodIndexes>,
}

/// The cached form of [`SelectedPods`], with indexes into `Inventory::workloads` instead of references.
#[derive(Clone, Copy, Debug, Default)]
struct SelectedPodIndexes {
    /// The first matching workload.
    first: Option<usize>,
    /// The first matching workload that has a different `spec.selector`.
    other: Option<usize>,
    pods: u32,
}

/// The workloads and Pods that a selector matches.
#[derive(Clone, Copy, Debug, Default)]
pub struct SelectedPods<'a> {
    /// The first matching workload.
    pub first: Option<&'a Workload>,
    /// The first matching workload whose own `spec.selector` differs from this selector.
    pub other: Option<&'a Workload>,
    /// The number of matching Pods.
    pub pods: u32,
}

/// The index key for selectors without labels. Such a selector can match any workload, so every workload is indexed
/// under this key.
const MATCH_ALL_KEY: &str = "";

fn label_key(key: &str, value: &str) -> String {
    format!("{key}={value}")
}

fn file_key(id: FileId) -> String {
    format!("{}/{}", id.map, id.entry)
}

/// Returns the keys under which a workload is indexed, and under which the objects that select it are looked up.
fn lookup_keys(workload: &Workload) -> Vec<String> {
    let mut keys: Vec<String> = workload.labels.iter().map(|(key, value)| label_key(key, value)).collect();
    keys.extend([label_key(POD_NAME, &workload.identity.name), MATCH_ALL_KEY.to_owned()]);
    keys
}

impl InventoryIndex {
    fn new<'a>(inventory: &'a Inventory) -> Self {
        let mut index =
            Self { workloads_by_config_map: index_by_mounted_map(inventory.workloads.iter()), ..Self::default() };
        for (position, workload) in inventory.workloads.iter().enumerate() {
            for key in lookup_keys(workload) {
                index.workloads.add(namespace_of(&workload.identity), &key, position);
            }
        }
        index.add_selecting_objects(inventory);
        for (position, map) in inventory.config_maps.iter().enumerate() {
            index.config_maps.add(namespace_of(&map.identity), &map.identity.name, position);
        }
        let mut seen = BTreeSet::new();
        for (position, component) in inventory.parts.iter().enumerate() {
            index.add_component(inventory, position, component, &mut seen);
        }
        let mut large_groups = std::mem::take(&mut index.large_groups);
        large_groups.prune_and_find_selectors(|namespace, selector| {
            let candidates = index.workloads.get(namespace.as_deref(), [index.rarest_label_key(&selector.labels)]);
            candidates
                .filter(|position| {
                    inventory.workloads.get(*position).is_some_and(|workload| selector.matches(&workload.labels))
                })
                .count()
        });
        index.large_groups = large_groups;
        let mut cache = BTreeMap::new();
        let count = |workload: &'a Workload| {
            let Workload { selector: Some(selector), identity, .. } = workload else {
                return SelectedPodIndexes::default();
            };
            *cache
                .entry((namespace_of(identity), selector))
                .or_insert_with(|| index.count_selected_pods(inventory, workload, selector))
        };
        index.selector_matches = inventory.workloads.iter().map(count).collect();
        index
    }

    /// Indexes the Services, Ingresses and `PodDisruptionBudgets`.
    fn add_selecting_objects(&mut self, inventory: &Inventory) {
        for (position, service) in inventory.services.iter().enumerate() {
            let namespace = namespace_of(&service.identity);
            self.service_names.add(namespace, &service.identity.name, position);
            let key = self.service_key(service);
            self.services.add(namespace, &key, position);
            if service.is_external() {
                self.external.add(namespace, &key, position);
            }
        }
        for (position, ingress) in inventory.ingresses.iter().enumerate() {
            for service in &ingress.services {
                self.ingresses.add(namespace_of(&ingress.identity), service, position);
            }
        }
        for (position, budget) in inventory.budgets.iter().enumerate() {
            let namespace = namespace_of(&budget.identity);
            self.budget_names.add(namespace, &budget.identity.name, position);
            if let Some(selector) = &budget.selector {
                let key = self.rarest_label_key(&selector.labels);
                self.budgets.add(namespace, &key, position);
            }
        }
    }

    /// Indexes a component by the config files that it reads and mounts, and a broker also by its group.
    fn add_component(
        &mut self,
        inventory: &Inventory,
        position: usize,
        component: &DiscoveredComponent,
        seen_group_members: &mut BTreeSet<String>,
    ) {
        for file in component.files() {
            self.readers.add(None, &file_key(*file), position);
        }
        // Many components can mount the same files. Only the first is ever looked up, so skip consecutive repeats.
        let previous = position.checked_sub(1).and_then(|previous| inventory.parts.get(previous));
        let is_same_as_previous = previous.is_some_and(|previous| previous.mounted == component.mounted);
        if !is_same_as_previous {
            for file in &component.mounted {
                self.components_by_mounted_file.add(None, &file_key(*file), position);
            }
        }
        let workload = inventory.workload(component).filter(|_| component.role == Role::Broker);
        if let Some((workload, group)) = workload.zip(inventory.broker_group_key(component).ok())
            && seen_group_members.insert(format!("{} {group}", workload.identity.key()))
        {
            self.groups.add(namespace_of(&workload.identity), &group, component.workload);
            self.large_groups.add(workload, &group);
        }
    }

    /// Counts the Pods that the selector of a workload matches.
    fn count_selected_pods(
        &self,
        inventory: &Inventory,
        workload: &Workload,
        selector: &Selector,
    ) -> SelectedPodIndexes {
        let mut selection = SelectedPodIndexes::default();
        for (position, other) in self.selected_workloads(inventory, workload, selector) {
            selection.first = selection.first.or(Some(position));
            selection.other =
                selection.other.or_else(|| (other.selector.as_ref() != Some(selector)).then_some(position));
            selection.pods = selection.pods.saturating_add(other.count());
        }
        selection
    }

    /// Returns the index key under which to look up the workloads that a Service may select.
    fn service_key(&self, service: &Service) -> String {
        // The StatefulSet controller adds the Pod name label, so no Pod template has it.
        match service.selector.get(POD_NAME).and_then(|pod| pod.rsplit_once('-')) {
            Some((workload, _)) => label_key(POD_NAME, workload),
            None => self.rarest_label_key(&service.selector),
        }
    }

    /// Returns the key of the label that the fewest workloads have.
    fn rarest_label_key(&self, labels: &Labels) -> String {
        let keys = labels.iter().map(|(key, value)| label_key(key, value));
        keys.min_by_key(|key| self.workloads.count(key)).unwrap_or_default()
    }

    /// Returns the distinct workloads in the namespace of `workload` that a selector matches, with their indexes.
    fn selected_workloads<'a>(
        &'a self,
        inventory: &'a Inventory,
        workload: &Workload,
        selector: &'a Selector,
    ) -> impl Iterator<Item = (usize, &'a Workload)> {
        let mut seen: BTreeSet<String> = BTreeSet::new();
        let candidates =
            self.workloads.get(namespace_of(&workload.identity), [self.rarest_label_key(&selector.labels)]);
        let candidates = candidates.filter_map(|position| Some((position, inventory.workloads.get(position)?)));
        let selected = candidates.filter(|(_, other)| selector.matches(&other.labels));
        selected.filter(move |(_, other)| seen.insert(other.identity.key()))
    }
}

fn namespace_of(identity: &Identity) -> Option<&str> {
    identity.namespace.as_deref()
}

/// Finds the item for an object path by binary search. `items` must be in input order.
fn find_by_object_path<'a, T>(
    items: &'a [T],
    object_path: &ObjectPath,
    path_of: impl Fn(&T) -> &ObjectPath,
) -> Option<(usize, &'a T)> {
    let position = items.partition_point(|item| path_of(item) < object_path);
    items.get(position).filter(|item| path_of(item) == object_path).map(|item| (position, item))
}

impl Inventory {
    fn index(&self) -> &InventoryIndex {
        self.index.get_or_init(|| InventoryIndex::new(self))
    }

    /// Returns true if a document has a RocketMQ workload, a `ConfigMap` that such a workload uses, or a Service that
    /// may select such a workload.
    pub fn has_document(&self, document: usize) -> bool {
        fn has<T>(items: &[T], document: usize, path_of: impl Fn(&T) -> &ObjectPath) -> bool {
            let position = items.partition_point(|item| path_of(item).document < document);
            items.get(position).is_some_and(|item| path_of(item).document == document)
        }
        has(&self.workloads, document, |workload| &workload.place)
            || has(&self.config_maps, document, |map| &map.place)
            || !self.workloads.is_empty() && has(&self.services, document, |service| &service.place)
    }

    /// Returns the components of the workload at this position in the input.
    pub fn components_at<'a>(
        &'a self,
        object_path: &ObjectPath,
    ) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        let position =
            find_by_object_path(&self.workloads, object_path, |workload| &workload.place).map(|(position, _)| position);
        let start = self.parts.partition_point(|component| Some(component.workload) < position);
        let components = self.parts.get(start..).unwrap_or_default().iter();
        components.take_while(move |component| Some(component.workload) == position)
    }

    /// Returns the components of a workload.
    pub fn components_of<'a>(&'a self, workload: &Workload) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        self.components_at(&workload.place)
    }

    /// Returns the workloads in the namespace of `workload` that a selector matches.
    /// If a workload is defined twice, only the first definition is returned.
    pub fn workloads_of<'a>(
        &'a self,
        workload: &Workload,
        selector: &'a Selector,
    ) -> impl Iterator<Item = &'a Workload> {
        self.index().selected_workloads(self, workload, selector).map(|(_, workload)| workload)
    }

    /// Returns the workloads and Pods that the `spec.selector` of a workload matches.
    pub fn selected_pods(&self, workload: &Workload) -> SelectedPods<'_> {
        let entry = find_by_object_path(&self.workloads, &workload.place, |workload| &workload.place);
        let selection = entry.and_then(|(position, _)| self.index().selector_matches.get(position));
        let SelectedPodIndexes { first, other, pods } = selection.copied().unwrap_or_default();
        let get = |position: Option<usize>| self.workloads.get(position?);
        SelectedPods { first: get(first), other: get(other), pods }
    }

    /// Returns the distinct workloads of a broker group in the namespace of `workload`.
    pub(super) fn group_workloads(&self, workload: &Workload, group: String) -> Vec<&Workload> {
        let members = self.index().groups.get(namespace_of(&workload.identity), [group]);
        members.filter_map(|position| self.workloads.get(position)).collect()
    }

    pub(super) fn large_groups(&self) -> &LargeGroups {
        &self.index().large_groups
    }

    /// Returns the `ConfigMap` of this name in the workload's namespace.
    /// If the `ConfigMap` is defined twice, the last definition wins, as in the API server.
    pub fn config_map(&self, workload: &Workload, name: &str) -> Option<&ConfigMap> {
        let maps = self.index().config_maps.get(namespace_of(&workload.identity), [name.to_owned()]);
        self.config_maps.get(maps.max_index()?)
    }

    /// Returns the `ConfigMap` at this position in the input, with its index in `config_maps`.
    pub fn config_map_at(&self, object_path: &ObjectPath) -> Option<(usize, &ConfigMap)> {
        find_by_object_path(&self.config_maps, object_path, |map| &map.place)
    }

    /// Returns the workloads whose Pods mount a `ConfigMap`.
    pub fn mounting(&self, map: &Identity) -> impl Iterator<Item = &Workload> {
        self.index()
            .workloads_by_config_map
            .get(namespace_of(map), [map.name.clone()])
            .filter_map(|position| self.workloads.get(position))
    }

    /// Returns the distinct components that read a config file.
    pub fn readers(&self, id: FileId) -> impl Iterator<Item = &DiscoveredComponent> {
        self.index().readers.get(None, [file_key(id)]).filter_map(|position| self.parts.get(position))
    }

    /// Returns the first component that mounts this config file and has the role that the file is for.
    pub fn first_mounting_component(&self, id: FileId) -> Option<&DiscoveredComponent> {
        self.parts.get(self.index().components_by_mounted_file.get(None, [file_key(id)]).next()?)
    }

    /// Returns the Service at this position in the input.
    pub fn service_at(&self, object_path: &ObjectPath) -> Option<&Service> {
        find_by_object_path(&self.services, object_path, |service| &service.place).map(|(_, service)| service)
    }

    /// Returns the Services that select Pods of the workload.
    pub fn services_of<'a>(&'a self, workload: &'a Workload) -> impl Iterator<Item = &'a Service> {
        self.selecting_services(&self.index().services, workload, lookup_keys(workload))
    }

    /// Returns the Services that are indexed under `keys` and select Pods of the workload.
    fn selecting_services<'a>(
        &'a self,
        services: &'a ByNamespace,
        workload: &'a Workload,
        keys: Vec<String>,
    ) -> impl Iterator<Item = &'a Service> {
        let services =
            services.get(namespace_of(&workload.identity), keys).filter_map(|position| self.services.get(position));
        services.filter(|service| service.selects(workload))
    }

    /// Returns a NodePort or `LoadBalancer` Service for the workload, preferring one that selects only this Pod.
    pub fn external_service<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a Service> {
        let external = |keys| self.selecting_services(&self.index().external, workload, keys);
        let mut per_pod = external(vec![label_key(POD_NAME, &workload.identity.name)]);
        per_pod
            .find(|service| service.ordinal(workload) == Some(ordinal))
            .or_else(|| external(lookup_keys(workload)).next())
    }

    /// Returns the backend reference of an Ingress that routes to Pods of the workload.
    pub fn ingress_to(&self, workload: &Workload) -> Option<&Fact<String>> {
        self.services_of(workload).find_map(|service| {
            let name = &service.identity.name;
            let mut ingresses = self.index().ingresses.get(namespace_of(&workload.identity), [name.clone()]);
            ingresses.find_map(|position| {
                self.ingresses.get(position)?.services.iter().find(|backend| backend.value == *name)
            })
        })
    }

    /// Returns the Service of this name, if it selects Pods of the workload.
    pub fn service_of(&self, workload: &Workload, name: &str) -> Option<&Service> {
        let named = self.index().service_names.get(namespace_of(&workload.identity), [name.to_owned()]);
        named.filter_map(|position| self.services.get(position)).find(|service| service.selects(workload))
    }

    /// Returns true when a headless Service has this name.
    pub fn has_headless(&self, name: &str) -> bool {
        let mut named = self.index().service_names.get(None, [name.to_owned()]);
        named.any(|position| self.services.get(position).is_some_and(|service| service.is_headless))
    }

    /// Returns the first broker that a Service selects.
    pub fn broker_selected_by(&self, service: &Service) -> Option<&DiscoveredComponent> {
        let index = self.index();
        let workloads = index.workloads.get(namespace_of(&service.identity), [index.service_key(service)]);
        let workloads = workloads.filter_map(|position| self.workloads.get(position));
        let mut components =
            workloads.filter(|workload| service.selects(workload)).flat_map(|workload| self.components_of(workload));
        components.find(|component| component.role == Role::Broker)
    }

    /// Returns true if a PodDisruptionBudget selects Pods of the workload.
    pub fn has_budget(&self, workload: &Workload) -> bool {
        let mut budgets = self.index().budgets.get(namespace_of(&workload.identity), lookup_keys(workload));
        budgets.any(|position| self.budgets.get(position).is_some_and(|budget| budget.selects(workload)))
    }

    /// Returns the PodDisruptionBudget that has the same name as the workload.
    pub fn budget_with_same_name(&self, workload: &Workload) -> Option<&DisruptionBudget> {
        let mut named =
            self.index().budget_names.get(namespace_of(&workload.identity), [workload.identity.name.clone()]);
        self.budgets.get(named.next()?)
    }
}
