//! Queries on [`Inventory`] for the objects related to a workload.

use super::{InventoryIndex, SelectedPodIndexes, SelectedPods, file_key, label_key, lookup_keys, namespace_of};
use crate::cluster::Fact;
use crate::discovery::by_namespace::ByNamespace;
use crate::discovery::labels::{POD_NAME, Selector};
use crate::discovery::large_group::LargeGroups;
use crate::discovery::{
    ConfigMap, DiscoveredComponent, DisruptionBudget, FileId, Inventory, ObjectPath, Role, Service, Workload,
};
use crate::k8s::documents::Identity;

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

    /// Returns true if the inventory holds an object from this document: a RocketMQ workload, one of its `ConfigMaps`,
    /// or a Service. Services count only if the input has a RocketMQ workload.
    pub(crate) fn has_document(&self, document: usize) -> bool {
        fn has_item_in<T>(items: &[T], document: usize, path_of: impl Fn(&T) -> &ObjectPath) -> bool {
            let position = items.partition_point(|item| path_of(item).document < document);
            items.get(position).is_some_and(|item| path_of(item).document == document)
        }
        has_item_in(&self.workloads, document, |workload| &workload.place)
            || has_item_in(&self.config_maps, document, |map| &map.place)
            || (!self.workloads.is_empty() && has_item_in(&self.services, document, |service| &service.place))
    }

    /// Returns the number of RocketMQ Pods that `selector` matches in the namespace of `workload`.
    pub(in crate::discovery) fn count_pods_matching(&self, workload: &Workload, selector: &Selector) -> u32 {
        self.index().count_selected_pods(self, workload, selector).pods
    }

    /// Returns the components of the workload at this position in the input.
    pub(crate) fn components_at<'a>(
        &'a self,
        object_path: &ObjectPath,
    ) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        let position =
            find_by_object_path(&self.workloads, object_path, |workload| &workload.place).map(|(position, _)| position);
        // The components (`parts`) are sorted by workload index, so those of one workload are adjacent.
        let start = self.parts.partition_point(|component| Some(component.workload) < position);
        let components = self.parts.get(start..).unwrap_or_default().iter();
        components.take_while(move |component| Some(component.workload) == position)
    }

    /// Returns the components of a workload.
    pub(crate) fn components_of<'a>(
        &'a self,
        workload: &Workload,
    ) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        self.components_at(&workload.place)
    }

    /// Returns the workloads that `selector` matches in the namespace of `workload`.
    /// If a workload is defined twice, only the first definition is returned.
    pub(crate) fn workloads_of<'a>(
        &'a self,
        workload: &Workload,
        selector: &'a Selector,
    ) -> impl Iterator<Item = &'a Workload> {
        self.index().selected_workloads(self, workload, selector).map(|(_, workload)| workload)
    }

    /// Returns what the `spec.selector` of a workload matches: the number of Pods, the first workload, and the first
    /// workload whose own selector is different (`other`).
    pub(crate) fn selected_pods(&self, workload: &Workload) -> SelectedPods<'_> {
        let entry = find_by_object_path(&self.workloads, &workload.place, |workload| &workload.place);
        let selection = entry.and_then(|(position, _)| self.index().selector_matches.get(position));
        let SelectedPodIndexes { first, other, pods } = selection.copied().unwrap_or_default();
        let get = |position: Option<usize>| self.workloads.get(position?);
        SelectedPods { first: get(first), other: get(other), pods }
    }

    /// Returns the distinct workloads of a broker group in the namespace of `workload`.
    pub(in crate::discovery) fn group_workloads(&self, workload: &Workload, group: String) -> Vec<&Workload> {
        let members = self.index().groups.get(namespace_of(&workload.identity), [group]);
        members.filter_map(|position| self.workloads.get(position)).collect()
    }

    pub(in crate::discovery) fn large_groups(&self) -> &LargeGroups {
        &self.index().large_groups
    }

    /// Returns the `ConfigMap` of this name in the workload's namespace.
    /// If the `ConfigMap` is defined twice, the last definition wins, as in the API server.
    pub(crate) fn config_map(&self, workload: &Workload, name: &str) -> Option<&ConfigMap> {
        let maps = self.index().config_maps.get(namespace_of(&workload.identity), [name.to_owned()]);
        self.config_maps.get(maps.max_index()?)
    }

    /// Returns the `ConfigMap` at this position in the input, with its index in `config_maps`.
    pub(crate) fn config_map_at(&self, object_path: &ObjectPath) -> Option<(usize, &ConfigMap)> {
        find_by_object_path(&self.config_maps, object_path, |map| &map.place)
    }

    /// Returns the workloads whose Pods mount a `ConfigMap`.
    pub(crate) fn mounting(&self, map: &Identity) -> impl Iterator<Item = &Workload> {
        self.index()
            .workloads_by_config_map
            .get(namespace_of(map), [map.name.clone()])
            .filter_map(|position| self.workloads.get(position))
    }

    /// Returns the distinct components that read a config file.
    pub(crate) fn readers(&self, id: FileId) -> impl Iterator<Item = &DiscoveredComponent> {
        self.index().readers.get(None, [file_key(id)]).filter_map(|position| self.parts.get(position))
    }

    /// Returns the first component that mounts this config file. The component's role must match the file's role.
    pub(crate) fn first_mounting_component(&self, id: FileId) -> Option<&DiscoveredComponent> {
        let mut component_indexes = self.index().components_by_mounted_file.get(None, [file_key(id)]);
        self.parts.get(component_indexes.next()?)
    }

    /// Returns the Service at this position in the input.
    pub(crate) fn service_at(&self, object_path: &ObjectPath) -> Option<&Service> {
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

    /// Returns a NodePort or `LoadBalancer` Service for the workload. Prefers one that selects only the Pod `ordinal`.
    pub(crate) fn external_service<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a Service> {
        let external_services = |keys| self.selecting_services(&self.index().external, workload, keys);
        // A Service that selects one Pod is indexed under the Pod name label, with the workload's name as the value.
        let mut per_pod_services = external_services(vec![label_key(POD_NAME, &workload.identity.name)]);
        let for_this_pod = per_pod_services.find(|service| service.ordinal(workload) == Some(ordinal));
        for_this_pod.or_else(|| external_services(lookup_keys(workload)).next())
    }

    /// Finds an Ingress that routes to the workload's Pods, and returns the name of its backend Service.
    pub(crate) fn ingress_to(&self, workload: &Workload) -> Option<&Fact<String>> {
        self.services_of(workload).find_map(|service| {
            let name = &service.identity.name;
            let mut ingresses = self.index().ingresses.get(namespace_of(&workload.identity), [name.clone()]);
            ingresses.find_map(|position| {
                self.ingresses.get(position)?.services.iter().find(|backend| backend.value == *name)
            })
        })
    }

    /// Returns the Service of this name, if it selects Pods of the workload.
    pub(crate) fn service_of(&self, workload: &Workload, name: &str) -> Option<&Service> {
        let named = self.index().service_names.get(namespace_of(&workload.identity), [name.to_owned()]);
        named.filter_map(|position| self.services.get(position)).find(|service| service.selects(workload))
    }

    /// Returns true when a headless Service has this name.
    pub(crate) fn has_headless(&self, name: &str) -> bool {
        let mut named = self.index().service_names.get(None, [name.to_owned()]);
        named.any(|position| self.services.get(position).is_some_and(|service| service.is_headless))
    }

    /// Returns the first broker that a Service selects.
    pub(crate) fn broker_selected_by(&self, service: &Service) -> Option<&DiscoveredComponent> {
        let index = self.index();
        let workloads = index.workloads.get(namespace_of(&service.identity), [index.service_key(service)]);
        let workloads = workloads.filter_map(|position| self.workloads.get(position));
        let mut components =
            workloads.filter(|workload| service.selects(workload)).flat_map(|workload| self.components_of(workload));
        components.find(|component| component.role == Role::Broker)
    }

    /// Returns true if a PodDisruptionBudget selects Pods of the workload.
    pub(crate) fn has_budget(&self, workload: &Workload) -> bool {
        let mut budgets = self.index().budgets.get(namespace_of(&workload.identity), lookup_keys(workload));
        budgets.any(|position| self.budgets.get(position).is_some_and(|budget| budget.selects(workload)))
    }

    /// Returns the PodDisruptionBudget that has the same name as the workload.
    pub(crate) fn budget_with_same_name(&self, workload: &Workload) -> Option<&DisruptionBudget> {
        let mut named =
            self.index().budget_names.get(namespace_of(&workload.identity), [workload.identity.name.clone()]);
        self.budgets.get(named.next()?)
    }
}
