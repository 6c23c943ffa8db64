//! Groups of so many workloads that a list of them in each would be longer than the stream.

use std::collections::BTreeMap;

use super::labels::{Labels, Selector};
use super::{Found, Workload};

/// So many workloads of a group are looked at one by one, for each of them.
const MOST: usize = 20;

/// The workloads with members of one group, when there are many.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LargeGroup {
    /// How many workloads there are.
    pub workloads: usize,
    /// How many Pods they have.
    pub pods: u32,
    /// What selects their Pods and no others, where one selector does.
    pub selector: Option<Selector>,
}

/// The groups of a stream, by namespace and name.
#[derive(Clone, Debug, Default)]
pub(super) struct LargeGroups(BTreeMap<(Option<String>, String), (LargeGroup, Labels)>);

impl LargeGroups {
    /// Adds a workload to its group.
    pub(super) fn add(&mut self, workload: &Workload, group: &str) {
        let key = (workload.identity.namespace.clone(), group.to_owned());
        let start = || (LargeGroup::default(), workload.labels.clone());
        let (large_group, common) = self.0.entry(key).or_insert_with(start);
        large_group.workloads += 1;
        large_group.pods = large_group.pods.saturating_add(workload.count());
        common.retain(|name, value| workload.labels.get(name) == Some(value));
    }

    /// Forgets the small groups, and finds a selector for each of the others; `count` counts the workloads that one selects.
    pub(super) fn finish(&mut self, count: impl Fn(&Option<String>, &Selector) -> usize) {
        self.0.retain(|_, (large_group, _)| large_group.workloads > MOST);
        for ((namespace, _), (large_group, common)) in &mut self.0 {
            let selector = Selector { labels: std::mem::take(common), expressions: Vec::new() };
            let is_exact = !selector.labels.is_empty() && count(namespace, &selector) == large_group.workloads;
            large_group.selector = is_exact.then_some(selector);
        }
    }

    fn get(&self, workload: &Workload, group: String) -> Option<&LargeGroup> {
        self.0.get(&(workload.identity.namespace.clone(), group)).map(|(large_group, _)| large_group)
    }
}

impl Found {
    /// Returns the group of a workload with brokers when it has many workloads; nothing for any other.
    pub fn large_group(&self, workload: &Workload) -> Option<&LargeGroup> {
        let broker = self.parts_of(workload).find(|part| self.runs_broker(part))?;
        self.large_groups().get(workload, self.group_name(broker).ok()?)
    }
}
