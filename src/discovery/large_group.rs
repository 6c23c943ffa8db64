//! Summaries of broker groups that span many workloads. Listing the whole group for each of its workloads would take
//! quadratic space.

use std::collections::BTreeMap;

use super::labels::{Labels, Selector};
use super::{Inventory, Workload};

/// A broker group with more workloads than this is summarized, instead of compared workload by workload.
const MAX_SMALL_GROUP_WORKLOADS: usize = 20;

/// A summary of a broker group that spans many workloads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LargeGroup {
    /// The number of workloads.
    pub(crate) workloads: usize,
    /// The total number of Pods.
    pub(crate) pods: u32,
    /// A selector that matches exactly the Pods of the group, if there is one.
    pub(crate) selector: Option<Selector>,
}

/// The broker groups by namespace and name. Each value holds the summary, and the labels that all its Pods share.
#[derive(Clone, Debug, Default)]
pub(super) struct LargeGroups(BTreeMap<(Option<String>, String), (LargeGroup, Labels)>);

impl LargeGroups {
    /// Adds a workload to its group.
    pub(super) fn add(&mut self, workload: &Workload, group: &str) {
        let key = (workload.identity.namespace.clone(), group.to_owned());
        let start = || (LargeGroup::default(), workload.labels.clone());
        let (large_group, common_labels) = self.0.entry(key).or_insert_with(start);
        large_group.workloads += 1;
        large_group.pods = large_group.pods.saturating_add(workload.count());
        // Keep only the labels that every workload of the group has.
        common_labels.retain(|name, value| workload.labels.get(name) == Some(value));
    }

    /// Drops the small broker groups, and finds a selector for each remaining group. `count_matches` returns how many
    /// workloads in a namespace match a selector.
    pub(super) fn prune_and_find_selectors(&mut self, count_matches: impl Fn(&Option<String>, &Selector) -> usize) {
        self.0.retain(|_, (large_group, _)| large_group.workloads > MAX_SMALL_GROUP_WORKLOADS);
        for ((namespace, _), (large_group, common_labels)) in &mut self.0 {
            let selector = Selector { labels: std::mem::take(common_labels), expressions: Vec::new() };
            let is_exact = !selector.labels.is_empty() && count_matches(namespace, &selector) == large_group.workloads;
            large_group.selector = is_exact.then_some(selector);
        }
    }

    fn get(&self, workload: &Workload, group: String) -> Option<&LargeGroup> {
        self.0.get(&(workload.identity.namespace.clone(), group)).map(|(large_group, _)| large_group)
    }
}

impl Inventory {
    /// Returns the group of a broker workload if the group is large; `None` otherwise.
    pub(crate) fn large_group(&self, workload: &Workload) -> Option<&LargeGroup> {
        let broker = self.components_of(workload).find(|component| self.runs_broker(component))?;
        self.large_groups().get(workload, self.broker_group_key(broker).ok()?)
    }
}
