//! The questions to [`Found`] about what stands near a workload, each answered without a look at everything.

use std::collections::{BTreeMap, BTreeSet};

use super::by_namespace::ByNamespace;
use super::labels::{Labels, POD_NAME, Selector};
use super::large_group::LargeGroups;
use super::{Budget, ConfigMap, FileId, Found, Part, Place, Role, Service, Workload, finder};
use crate::cluster::Fact;
use crate::k8s::documents::Identity;

/// What stands where; it is made at the first question.
#[derive(Clone, Debug, Default)]
pub(super) struct Index {
    /// Workloads by their [`words`].
    workloads: ByNamespace,
    /// Workloads by the groups of their brokers; of one that stands twice, the first.
    groups: ByNamespace,
    /// Groups of many workloads.
    large_groups: LargeGroups,
    /// Services by the rarest label of the Pods behind them.
    services: ByNamespace,
    /// Those of them that every node serves.
    outside: ByNamespace,
    service_names: ByNamespace,
    /// Ingresses by the Services to which they lead.
    ingresses: ByNamespace,
    /// Disruption budgets by the rarest label of the Pods that they count.
    budgets: ByNamespace,
    budget_names: ByNamespace,
    config_maps: ByNamespace,
    /// Workloads by the `ConfigMaps` that they mount.
    mounting: ByNamespace,
    /// Parts by the config files that they read.
    readers: ByNamespace,
    /// Parts by the config files that are mounted in their containers.
    holders: ByNamespace,
    /// What the selector of each workload selects.
    counted: Vec<Numbers>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Numbers {
    first: Option<usize>,
    other: Option<usize>,
    pods: u32,
}

/// The workloads whose Pods a selector counts.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counted<'a> {
    /// The first of them.
    pub first: Option<&'a Workload>,
    /// The first that knows its own Pods by another selector.
    pub other: Option<&'a Workload>,
    /// How many Pods there are.
    pub pods: u32,
}

/// By this word everything is found that selects by no label.
const ANY: &str = "";

fn word(key: &str, value: &str) -> String {
    format!("{key}={value}")
}

fn file_word(id: FileId) -> String {
    format!("{}/{}", id.map, id.entry)
}

/// Returns the words by which a workload and what selects its Pods find each other.
fn words(workload: &Workload) -> Vec<String> {
    let mut words: Vec<String> = workload.labels.iter().map(|(key, value)| word(key, value)).collect();
    words.extend([word(POD_NAME, &workload.identity.name), ANY.to_owned()]);
    words
}

impl Index {
    fn of<'a>(found: &'a Found) -> Self {
        let mut index = Self { mounting: finder::mounting(found.workloads.iter()), ..Self::default() };
        for (number, workload) in found.workloads.iter().enumerate() {
            for word in words(workload) {
                index.workloads.add(near(&workload.identity), &word, number);
            }
        }
        index.selecting(found);
        for (number, map) in found.config_maps.iter().enumerate() {
            index.config_maps.add(near(&map.identity), &map.identity.name, number);
        }
        let mut seen = BTreeSet::new();
        for (number, part) in found.parts.iter().enumerate() {
            index.part(found, number, part, &mut seen);
        }
        let mut large_groups = std::mem::take(&mut index.large_groups);
        large_groups.finish(|namespace, selector| {
            let near = index.workloads.of(namespace.as_deref(), [index.rarest(&selector.labels)]);
            near.filter(|number| found.workloads.get(*number).is_some_and(|one| selector.matches(&one.labels))).count()
        });
        index.large_groups = large_groups;
        let mut known = BTreeMap::new();
        let count = |workload: &'a Workload| {
            let Workload { selector: Some(selector), identity, .. } = workload else { return Numbers::default() };
            *known.entry((near(identity), selector)).or_insert_with(|| index.count(found, workload, selector))
        };
        index.counted = found.workloads.iter().map(count).collect();
        index
    }

    /// Adds what selects Pods.
    fn selecting(&mut self, found: &Found) {
        for (number, service) in found.services.iter().enumerate() {
            let namespace = near(&service.identity);
            self.service_names.add(namespace, &service.identity.name, number);
            let word = self.behind(service);
            self.services.add(namespace, &word, number);
            if service.is_outside() {
                self.outside.add(namespace, &word, number);
            }
        }
        for (number, ingress) in found.ingresses.iter().enumerate() {
            for service in &ingress.services {
                self.ingresses.add(near(&ingress.identity), service, number);
            }
        }
        for (number, budget) in found.budgets.iter().enumerate() {
            let namespace = near(&budget.identity);
            self.budget_names.add(namespace, &budget.identity.name, number);
            if let Some(selector) = &budget.selector {
                let word = self.rarest(&selector.labels);
                self.budgets.add(namespace, &word, number);
            }
        }
    }

    fn part(&mut self, found: &Found, number: usize, part: &Part, seen: &mut BTreeSet<String>) {
        for file in part.files() {
            self.readers.add(None, &file_word(*file), number);
        }
        // Many parts can mount the same files, and the first of them counts.
        let before = number.checked_sub(1).and_then(|before| found.parts.get(before));
        let is_known = before.is_some_and(|before| before.mounted == part.mounted);
        if !is_known {
            for file in &part.mounted {
                self.holders.add(None, &file_word(*file), number);
            }
        }
        let workload = found.workload(part).filter(|_| part.role == Role::Broker);
        if let Some((workload, group)) = workload.zip(found.group_name(part).ok())
            && seen.insert(format!("{} {group}", workload.identity.key()))
        {
            self.groups.add(near(&workload.identity), &group, part.workload);
            self.large_groups.add(workload, &group);
        }
    }

    /// Counts the Pods that the selector of a workload selects.
    fn count(&self, found: &Found, workload: &Workload, selector: &Selector) -> Numbers {
        let mut numbers = Numbers::default();
        for (number, other) in self.selected(found, workload, selector) {
            numbers.first = numbers.first.or(Some(number));
            numbers.other = numbers.other.or_else(|| (other.selector.as_ref() != Some(selector)).then_some(number));
            numbers.pods = numbers.pods.saturating_add(other.count());
        }
        numbers
    }

    /// Returns the word by which the Pods behind a Service are found.
    fn behind(&self, service: &Service) -> String {
        // The label with the name of a Pod stands in no manifest.
        match service.selector.get(POD_NAME).and_then(|pod| pod.rsplit_once('-')) {
            Some((workload, _)) => word(POD_NAME, workload),
            None => self.rarest(&service.selector),
        }
    }

    /// Returns the word of the label that the fewest workloads have.
    fn rarest(&self, labels: &Labels) -> String {
        let words = labels.iter().map(|(key, value)| word(key, value));
        words.min_by_key(|word| self.workloads.count(word)).unwrap_or_default()
    }

    /// Returns the workloads near another one whose Pods a selector matches, with their numbers; each once.
    fn selected<'a>(
        &'a self,
        found: &'a Found,
        workload: &Workload,
        selector: &'a Selector,
    ) -> impl Iterator<Item = (usize, &'a Workload)> {
        let mut seen: BTreeSet<String> = BTreeSet::new();
        let candidates = self.workloads.of(near(&workload.identity), [self.rarest(&selector.labels)]);
        let candidates = candidates.filter_map(|number| Some((number, found.workloads.get(number)?)));
        let selected = candidates.filter(|(_, other)| selector.matches(&other.labels));
        selected.filter(move |(_, other)| seen.insert(other.identity.key()))
    }
}

fn near(identity: &Identity) -> Option<&str> {
    identity.namespace.as_deref()
}

/// Returns the thing at a place; things stand in the order of their places.
fn at<'a, T>(all: &'a [T], place: &Place, of: impl Fn(&T) -> &Place) -> Option<(usize, &'a T)> {
    let number = all.partition_point(|thing| of(thing) < place);
    all.get(number).filter(|thing| of(thing) == place).map(|thing| (number, thing))
}

impl Found {
    fn index(&self) -> &Index {
        self.index.get_or_init(|| Index::of(self))
    }

    /// Returns true when something in a document is of RocketMQ, or can belong to it.
    pub fn is_in(&self, document: usize) -> bool {
        fn has<T>(all: &[T], document: usize, of: impl Fn(&T) -> &Place) -> bool {
            let number = all.partition_point(|thing| of(thing).document < document);
            all.get(number).is_some_and(|thing| of(thing).document == document)
        }
        has(&self.workloads, document, |workload| &workload.place)
            || has(&self.config_maps, document, |map| &map.place)
            || !self.workloads.is_empty() && has(&self.services, document, |service| &service.place)
    }

    /// Returns the parts whose Pods the object at this place makes.
    pub fn parts_at<'a>(&'a self, place: &Place) -> impl Iterator<Item = &'a Part> + use<'a> {
        let number = at(&self.workloads, place, |workload| &workload.place).map(|(number, _)| number);
        let start = self.parts.partition_point(|part| Some(part.workload) < number);
        let parts = self.parts.get(start..).unwrap_or_default().iter();
        parts.take_while(move |part| Some(part.workload) == number)
    }

    /// Returns the parts whose Pods a workload makes.
    pub fn parts_of<'a>(&'a self, workload: &Workload) -> impl Iterator<Item = &'a Part> + use<'a> {
        self.parts_at(&workload.place)
    }

    /// Returns the workloads near another one whose Pods a selector matches; of one that stands twice, the first.
    pub fn workloads_of<'a>(&'a self, near: &Workload, selector: &'a Selector) -> impl Iterator<Item = &'a Workload> {
        self.index().selected(self, near, selector).map(|(_, workload)| workload)
    }

    /// Returns what the selector by which a workload knows its Pods counts.
    pub fn counted(&self, workload: &Workload) -> Counted<'_> {
        let own = at(&self.workloads, &workload.place, |workload| &workload.place);
        let numbers = own.and_then(|(number, _)| self.index().counted.get(number));
        let Numbers { first, other, pods } = numbers.copied().unwrap_or_default();
        let get = |number: Option<usize>| self.workloads.get(number?);
        Counted { first: get(first), other: get(other), pods }
    }

    /// Returns the workloads with brokers of one group near another one; of one that stands twice, the first.
    pub(super) fn members(&self, workload: &Workload, group: String) -> Vec<&Workload> {
        let members = self.index().groups.of(near(&workload.identity), [group]);
        members.filter_map(|number| self.workloads.get(number)).collect()
    }

    pub(super) fn large_groups(&self) -> &LargeGroups {
        &self.index().large_groups
    }

    /// Returns the `ConfigMap` of this name that Pods of the workload mount: of two the last, as for the API server.
    pub fn config_map(&self, workload: &Workload, name: &str) -> Option<&ConfigMap> {
        let maps = self.index().config_maps.of(near(&workload.identity), [name.to_owned()]);
        self.config_maps.get(maps.greatest()?)
    }

    /// Returns the `ConfigMap` at this place, with its number.
    pub fn config_map_at(&self, place: &Place) -> Option<(usize, &ConfigMap)> {
        at(&self.config_maps, place, |map| &map.place)
    }

    /// Returns the workloads whose Pods mount a `ConfigMap`.
    pub fn mounting(&self, map: &Identity) -> impl Iterator<Item = &Workload> {
        self.index().mounting.of(near(map), [map.name.clone()]).filter_map(|number| self.workloads.get(number))
    }

    /// Returns the parts that read a config file, each once.
    pub fn readers(&self, id: FileId) -> impl Iterator<Item = &Part> {
        self.index().readers.of(None, [file_word(id)]).filter_map(|number| self.parts.get(number))
    }

    /// Returns the first part in whose container a config file of its kind is mounted.
    pub fn holder(&self, id: FileId) -> Option<&Part> {
        self.parts.get(self.index().holders.of(None, [file_word(id)]).next()?)
    }

    /// Returns the Service at this place.
    pub fn service_at(&self, place: &Place) -> Option<&Service> {
        at(&self.services, place, |service| &service.place).map(|(_, service)| service)
    }

    /// Returns the Services behind which Pods of the workload stand.
    pub fn services_of<'a>(&'a self, workload: &'a Workload) -> impl Iterator<Item = &'a Service> {
        self.selecting(&self.index().services, workload, words(workload))
    }

    fn selecting<'a>(
        &'a self,
        services: &'a ByNamespace,
        workload: &'a Workload,
        words: Vec<String>,
    ) -> impl Iterator<Item = &'a Service> {
        let services = services.of(near(&workload.identity), words).filter_map(|number| self.services.get(number));
        services.filter(|service| service.selects(workload))
    }

    /// Returns a Service that every node serves, with this Pod behind it: one for this Pod alone, if there is one.
    pub fn outside_service<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a Service> {
        let outside = |words| self.selecting(&self.index().outside, workload, words);
        let mut own = outside(vec![word(POD_NAME, &workload.identity.name)]);
        own.find(|service| service.ordinal(workload) == Some(ordinal)).or_else(|| outside(words(workload)).next())
    }

    /// Returns where an Ingress leads to Pods of the workload.
    pub fn ingress_to(&self, workload: &Workload) -> Option<&Fact<String>> {
        self.services_of(workload).find_map(|service| {
            let name = &service.identity.name;
            let mut ingresses = self.index().ingresses.of(near(&workload.identity), [name.clone()]);
            ingresses.find_map(|number| self.ingresses.get(number)?.services.iter().find(|found| found.value == *name))
        })
    }

    /// Returns the Service of this name behind which Pods of the workload stand.
    pub fn service_of(&self, workload: &Workload, name: &str) -> Option<&Service> {
        let named = self.index().service_names.of(near(&workload.identity), [name.to_owned()]);
        named.filter_map(|number| self.services.get(number)).find(|service| service.selects(workload))
    }

    /// Returns true when a headless Service has this name.
    pub fn has_headless(&self, name: &str) -> bool {
        let mut named = self.index().service_names.of(None, [name.to_owned()]);
        named.any(|number| self.services.get(number).is_some_and(|service| service.is_headless))
    }

    /// Returns the first broker behind a Service.
    pub fn broker_behind(&self, service: &Service) -> Option<&Part> {
        let index = self.index();
        let workloads = index.workloads.of(near(&service.identity), [index.behind(service)]);
        let workloads = workloads.filter_map(|number| self.workloads.get(number));
        let mut parts = workloads.filter(|workload| service.selects(workload)).flat_map(|one| self.parts_of(one));
        parts.find(|part| part.role == Role::Broker)
    }

    /// Returns true when a disruption budget counts Pods of the workload.
    pub fn has_budget(&self, workload: &Workload) -> bool {
        let mut budgets = self.index().budgets.of(near(&workload.identity), words(workload));
        budgets.any(|number| self.budgets.get(number).is_some_and(|budget| budget.selects(workload)))
    }

    /// Returns the disruption budget that has the name of the workload.
    pub fn namesake(&self, workload: &Workload) -> Option<&Budget> {
        let mut named = self.index().budget_names.of(near(&workload.identity), [workload.identity.name.clone()]);
        self.budgets.get(named.next()?)
    }
}
