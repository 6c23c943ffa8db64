//! The lookup tables that keep each query on an [`Inventory`] sublinear.

mod queries;

use std::collections::{BTreeMap, BTreeSet};

use super::by_namespace::ByNamespace;
use super::labels::{Labels, POD_NAME, Selector};
use super::large_group::LargeGroups;
use super::workload::index_by_mounted_map;
use super::{DiscoveredComponent, FileId, Inventory, Role, Service, Workload};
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
    /// Services by name.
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
pub(crate) struct SelectedPods<'a> {
    /// The first matching workload.
    pub(crate) first: Option<&'a Workload>,
    /// The first matching workload whose own `spec.selector` differs from this selector.
    pub(crate) other: Option<&'a Workload>,
    /// The number of matching Pods.
    pub(crate) pods: u32,
}

/// The index key for selectors without labels. Such a selector can match any workload, so every workload is indexed
/// under this key.
const MATCH_ALL_KEY: &str = "";

fn label_key(key: &str, value: &str) -> String {
    format!("{key}={value}")
}

/// Returns the index key of a config file: the index of its `ConfigMap`, and of its entry in that `ConfigMap`.
fn file_key(id: FileId) -> String {
    format!("{}/{}", id.map, id.entry)
}

/// Returns a workload's index keys. The same keys find the Services and `PodDisruptionBudgets` that may select it.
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
        let mut seen_group_members = BTreeSet::new();
        for (position, component) in inventory.parts.iter().enumerate() {
            index.add_component(inventory, position, component, &mut seen_group_members);
        }
        // Take `large_groups` out of the index, so that the closure can borrow the other tables.
        let mut large_groups = std::mem::take(&mut index.large_groups);
        large_groups.prune_and_find_selectors(|namespace, selector| {
            let candidates = index.workloads.get(namespace.as_deref(), [index.rarest_label_key(&selector.labels)]);
            let workloads = candidates.filter_map(|position| inventory.workloads.get(position));
            workloads.filter(|workload| selector.matches(&workload.labels)).count()
        });
        index.large_groups = large_groups;
        // Workloads with the same namespace and selector match the same Pods, so count those Pods only once.
        let mut cache = BTreeMap::new();
        let selected_pods = |workload: &'a Workload| {
            let Workload { selector: Some(selector), identity, .. } = workload else {
                return SelectedPodIndexes::default();
            };
            *cache
                .entry((namespace_of(identity), selector))
                .or_insert_with(|| index.count_selected_pods(inventory, workload, selector))
        };
        index.selector_matches = inventory.workloads.iter().map(selected_pods).collect();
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

    /// Indexes a component by the config files that it reads and mounts. Also indexes a broker by its group.
    ///
    /// `position` is the component's index in `Inventory::parts`. `seen_group_members` holds the pairs of workload and
    /// group that are already indexed.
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
        if component.role != Role::Broker {
            return;
        }
        let Some(workload) = inventory.workload(component) else { return };
        let Ok(group) = inventory.broker_group_key(component) else { return };
        let is_new_member = seen_group_members.insert(format!("{} {group}", workload.identity.key()));
        if is_new_member {
            self.groups.add(namespace_of(&workload.identity), &group, component.workload);
            self.large_groups.add(workload, &group);
        }
    }

    /// Counts the Pods that `selector` matches in the namespace of `workload`. Also records the first matching workload
    /// (`first`), and the first one whose own selector is different (`other`).
    fn count_selected_pods(
        &self,
        inventory: &Inventory,
        workload: &Workload,
        selector: &Selector,
    ) -> SelectedPodIndexes {
        let mut selection = SelectedPodIndexes::default();
        for (position, selected) in self.selected_workloads(inventory, workload, selector) {
            selection.first.get_or_insert(position);
            if selected.selector.as_ref() != Some(selector) {
                selection.other.get_or_insert(position);
            }
            selection.pods = selection.pods.saturating_add(selected.count());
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

    /// Returns the distinct workloads that `selector` matches, with their indexes. Searches the namespace of
    /// `workload`.
    fn selected_workloads<'a>(
        &'a self,
        inventory: &'a Inventory,
        workload: &Workload,
        selector: &'a Selector,
    ) -> impl Iterator<Item = (usize, &'a Workload)> {
        let mut seen = BTreeSet::new();
        let candidates =
            self.workloads.get(namespace_of(&workload.identity), [self.rarest_label_key(&selector.labels)]);
        let candidates = candidates.filter_map(|position| Some((position, inventory.workloads.get(position)?)));
        let selected = candidates.filter(|(_, other)| selector.matches(&other.labels));
        selected.filter(move |(_, other)| seen.insert(&other.identity))
    }
}

fn namespace_of(identity: &Identity) -> Option<&str> {
    identity.namespace.as_deref()
}
