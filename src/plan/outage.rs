//! Determines which servers are down at the worst step of all concurrent rollouts, starting from the live state.

use std::collections::{BTreeMap, BTreeSet};

use super::analysis::ReplicaGroup;
use super::comparison::Comparison;
use super::rollout::Rollout;
use crate::cluster::Role;
use crate::discovery::Workload;
use crate::survival::{Availability, Impact, Reason};

/// The Pods of one role in one namespace.
#[derive(Clone, Copy, Default)]
pub(super) struct PodCount {
    pub(super) total: u32,
    pub(super) running: u32,
}

pub(super) struct RolloutOutage<'a> {
    pub(super) comparison: &'a Comparison<'a>,
    /// The restarting and the unready Pods of each broker group, by the group's index.
    pub(super) impacts: BTreeMap<usize, Impact>,
    counts: BTreeMap<(Option<&'a String>, Role), PodCount>,
    /// The namespaces in which some broker group always accepts messages.
    pub(super) writable_namespaces: BTreeSet<Option<&'a String>>,
}

impl<'a> RolloutOutage<'a> {
    pub(super) fn new(comparison: &'a Comparison<'a>, rollouts: &[Rollout<'a>]) -> Self {
        let mut outage = Self {
            comparison,
            impacts: BTreeMap::new(),
            counts: BTreeMap::new(),
            writable_namespaces: BTreeSet::new(),
        };
        let mut by_workload = BTreeMap::new();
        by_workload.extend(rollouts.iter().map(|rollout| (rollout.new.place.document, rollout)));
        for workload in &comparison.new.inventory.workloads {
            outage.add_workload(workload, by_workload.get(&workload.place.document).copied());
        }
        for (index, group) in comparison.new.analysis.groups.iter().enumerate() {
            if !group.is_read_only && outage.reason(index, group).keeps_sending() {
                outage.writable_namespaces.insert(group.namespace.as_ref());
            }
        }
        outage
    }

    fn add_workload(&mut self, workload: &'a Workload, rollout: Option<&Rollout<'_>>) {
        let (old, new) = (self.comparison.old, self.comparison.new);
        let live = old.find_matching_object(&workload.identity).and_then(|object| old.workload(object));
        let (mut down, mut unnamed) = live.map_or_default(|live| old.status.unready_pods(live));
        down.retain(|ordinal| *ordinal < workload.pods());
        down.extend(
            (0..workload.pods()).filter(|ordinal| new.analysis.is_isolated(workload, &workload.pod_name(*ordinal))),
        );
        let (first_updated, at_once) = rollout.map_or((0, 0), Rollout::batch);

        let unavailable = u32::try_from(down.len()).unwrap_or(u32::MAX).saturating_add(unnamed).saturating_add(at_once);
        for component in new.inventory.components_of(workload) {
            let embeds_controller =
                new.inventory.pod_setting(component, 0, "enableControllerInNamesrv").as_deref() == Some("true");
            for role in [component.role]
                .into_iter()
                .chain((embeds_controller && component.role == Role::NameServer).then_some(Role::Controller))
            {
                let count = self.counts.entry((workload.identity.namespace.as_ref(), role)).or_default();
                count.total = count.total.saturating_add(workload.count());
                count.running = count.running.saturating_add(workload.count().saturating_sub(unavailable));
            }
        }

        // The worst step stops ready Pods, including a fixed master, which has the lowest ordinal.
        let mut stopping = at_once;
        for ordinal in (first_updated..workload.pods()).chain(0..first_updated) {
            let pod = workload.pod_name(ordinal);
            let Some((index, group)) = new.analysis.group_of_pod(workload, &pod) else { continue };
            let impact = self.impacts.entry(index).or_default();
            if down.contains(&ordinal) {
                impact.down += 1;
            } else if stopping > 0 && ordinal >= first_updated {
                stopping -= 1;
                impact.failed += 1;
            } else if unnamed > 0 {
                unnamed -= 1;
                impact.down += 1;
            } else {
                continue;
            }
            impact.includes_first_pod |= group.is_static_master(&pod);
        }
    }

    pub(super) fn pods(&self, namespace: Option<&String>, role: Role) -> PodCount {
        self.counts.get(&(namespace, role)).copied().unwrap_or_default()
    }

    /// Returns why the broker group at `index` keeps or stops accepting messages.
    pub(super) fn reason(&self, index: usize, group: &ReplicaGroup) -> Reason {
        let [controllers, name_servers] =
            [Role::Controller, Role::NameServer].map(|role| self.pods(group.namespace.as_ref(), role));
        let availability = Availability {
            mode: group.mode,
            brokers: group.size(),
            required: group.quorum,
            has_learners: group.has_learners,
            has_controller_quorum: controllers.total == 0 || controllers.running > controllers.total / 2,
            has_name_server: name_servers.total == 0 || name_servers.running > 0,
        };
        availability.after(self.impacts.get(&index).copied().unwrap_or_default())
    }
}
