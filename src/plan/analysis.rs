//! Runs the analyses behind `rmq lint`, `rmq survives` and `rmq addresses` on one set of manifests, for later
//! comparison.

use std::collections::{BTreeMap, BTreeSet};

use super::config::PERM_WRITE;
use super::findings::{Finding, FindingCollector};
use crate::cluster::Role;
use crate::cluster::model::Model;
use crate::cluster::reach::{Position, Verdict};
use crate::connectivity::{self, BlockedConnection};
use crate::diagnostic::source::Sources;
use crate::discovery::{Inventory, Workload};
use crate::lint;
use crate::rocketmq::Version;
use crate::survival::{self, Failure, Outcome};
use crate::values::Mode;
use crate::yaml::Node;

/// The lint, survival and connectivity results for one set of manifests.
#[derive(Clone, Default)]
pub(super) struct Analysis {
    pub(super) findings: Vec<Finding>,
    /// The outcome if any single node fails; `None` if it cannot be determined from the manifests.
    pub(super) node_failure: Option<Outcome>,
    /// The brokers' RocketMQ version, if it is a later minor version than `rmq` knows.
    pub(super) untested_version: Option<Version>,
    /// Whether clients can connect from each network position, such as another namespace or outside Kubernetes.
    pub(super) access: Vec<ClientReachability>,
    /// The connections between components that NetworkPolicies deny.
    pub(super) blocked: Vec<BlockedConnection>,
    pub(super) groups: Vec<ReplicaGroup>,
    /// The Pods that are cut off from their peers, by [`pod_key`].
    isolated: BTreeSet<String>,
    /// The index in `groups` of each broker Pod, by [`pod_key`].
    group_by_pod_key: BTreeMap<String, usize>,
    /// The index in `groups` by Pod name alone, because the old or the new manifests may omit the namespace.
    group_by_pod_name: BTreeMap<String, usize>,
    /// True if the cluster matches the configuration used for the failover benchmark in docs/measurements.md.
    pub(super) is_measured: bool,
    pub(super) counts: ObjectCounts,
}

/// The number of objects in a set of manifests, used to preallocate vectors.
#[derive(Clone, Copy, Default)]
pub(super) struct ObjectCounts {
    pub(super) objects: usize,
    pub(super) workloads: usize,
    pub(super) services: usize,
}

/// Whether clients at one network position can connect to the cluster.
#[derive(Clone, Copy)]
pub(super) struct ClientReachability {
    pub(super) position: Position,
    pub(super) verdict: Verdict,
    pub(super) is_uncertain: bool,
}

/// Brokers that replicate the same messages.
#[derive(Clone)]
pub(super) struct ReplicaGroup {
    pub(super) namespace: Option<String>,
    /// The Pod names. In modes without automatic failover, the first Pod is the master.
    pub(super) pods: Vec<String>,
    pub(super) mode: Mode,
    /// How many brokers must run for the group to accept messages.
    pub(super) quorum: u32,
    pub(super) has_learners: bool,
    pub(super) is_read_only: bool,
}

impl ReplicaGroup {
    pub(super) fn size(&self) -> u32 {
        u32::try_from(self.pods.len()).unwrap_or(u32::MAX)
    }

    pub(super) fn has_failover(&self) -> bool {
        matches!(self.mode, Mode::Controller | Mode::Dledger)
    }

    /// Returns true if this Pod is the fixed master of a group without automatic failover.
    pub(super) fn is_static_master(&self, pod: &str) -> bool {
        !self.has_failover() && self.pods.first().is_some_and(|master| master == pod)
    }
}

/// Returns `NAMESPACE/POD`.
fn pod_key(workload: &Workload, pod: &str) -> String {
    format!("{}/{pod}", workload.identity.namespace.as_deref().unwrap_or(""))
}

impl Analysis {
    /// Analyses a set of manifests. Each element of `objects` is one parsed Kubernetes object.
    pub(super) fn new(inventory: &Inventory, sources: &Sources, objects: Vec<Node>) -> Self {
        let mut findings = FindingCollector::default();
        lint::for_each_finding(inventory, sources, &objects, &mut |finding| findings.add(&finding));
        let reachability = connectivity::reachability_by_position(inventory, &objects).into_iter().flatten();
        let mut analysis = Self {
            access: reachability
                .map(|reach| ClientReachability {
                    position: reach.position,
                    verdict: reach.verdict,
                    is_uncertain: reach.is_unsure,
                })
                .collect(),
            blocked: connectivity::blocked_connections(inventory, &objects),
            counts: ObjectCounts {
                objects: objects.len(),
                workloads: inventory.workloads.len(),
                services: inventory.services.len(),
            },
            ..Self::default()
        };
        let mut status = survival::Status::default();
        for pod in connectivity::isolated_pods(inventory, &objects).into_iter().filter(|pod| pod.is_certain) {
            analysis.isolated.insert(format!("{}/{}", pod.namespace.unwrap_or_default(), pod.name));
            status.isolated.insert(pod.name);
        }
        // The parsed objects are the largest allocation, so they are freed before the model is built.
        let object_offsets: Vec<_> =
            objects.into_iter().map(|tree| tree.location.map(|at| (at.source, at.span.range().start))).collect();
        let model = Model::from_manifests(inventory, sources);
        lint::check_model(&model).iter().for_each(|finding| findings.add(finding));
        analysis.findings = findings.finish(&object_offsets);
        analysis.node_failure = survival::outcome_from(&model, &status, &Failure::OneNode).ok();
        analysis.untested_version = survival::find_untested_version(inventory);
        let components = &inventory.parts;
        let mut brokers = components
            .iter()
            .filter(|component| component.role == Role::Broker)
            .filter_map(|component| inventory.workload(component));
        analysis.is_measured = survival::is_measured(&model)
            && !components
                .iter()
                .any(|component| survival::has_slow_timers(|key| inventory.pod_setting(component, 0, key)))
            && brokers.all(|workload| inventory.has_coordinator(workload));
        analysis.add_groups(inventory, &model);
        analysis
    }

    /// Adds the broker groups of `model` to `groups`, and indexes them by Pod. Skips brokers whose mode or write quorum
    /// is unknown.
    fn add_groups(&mut self, inventory: &Inventory, model: &Model) {
        let workloads = inventory
            .parts
            .iter()
            .filter(|component| component.role == Role::Broker)
            .filter_map(|component| inventory.workload(component));
        for (workload, brokers) in workloads.zip(&model.brokers) {
            let (Ok(mode), Ok(write_quorum)) = (&brokers.mode, &brokers.acknowledged) else { continue };
            for pod_group in &brokers.pod_groups {
                let group_index = self.groups.len();
                for pod in &pod_group.pods {
                    self.group_by_pod_key.insert(pod_key(workload, pod), group_index);
                    self.group_by_pod_name.insert(pod.clone(), group_index);
                }
                let namespace = workload.identity.namespace.clone();
                self.groups.push(ReplicaGroup {
                    namespace,
                    pods: pod_group.pods.clone(),
                    mode: *mode,
                    quorum: write_quorum.needs,
                    is_read_only: brokers.config.iter().flatten().any(|entry| {
                        *entry.key == "brokerPermission"
                            && entry.value.trim().parse().is_ok_and(|bits: u64| bits & PERM_WRITE == 0)
                    }),
                    has_learners: brokers
                        .config
                        .iter()
                        .flatten()
                        .any(|entry| *entry.key == "asyncLearner" && *entry.value == "true"),
                });
            }
        }
    }

    /// Returns the broker group that contains the Pod named `pod`. `workload` comes from the other side of the
    /// comparison (old or new manifests), so an omitted namespace matches any namespace.
    pub(super) fn find_matching_group(&self, workload: &Workload, pod: &str) -> Option<&ReplicaGroup> {
        let index = if workload.identity.namespace.is_none() {
            self.group_by_pod_name.get(pod)
        } else {
            let find_without_namespace = || self.group_by_pod_key.get(&format!("/{pod}"));
            self.group_by_pod_key.get(&pod_key(workload, pod)).or_else(find_without_namespace)
        };
        self.groups.get(*index?)
    }

    pub(super) fn is_isolated(&self, workload: &Workload, pod: &str) -> bool {
        self.isolated.contains(&pod_key(workload, pod))
    }

    /// Returns the index and the broker group of the Pod named `pod` in the namespace of `workload`.
    pub(super) fn group_of_pod(&self, workload: &Workload, pod: &str) -> Option<(usize, &ReplicaGroup)> {
        let index = *self.group_by_pod_key.get(&pod_key(workload, pod))?;
        Some((index, self.groups.get(index)?))
    }
}
