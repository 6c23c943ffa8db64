//! The input of `rmq survives`: a cluster with its live status, and the assumptions behind the outcome of a failure.

use std::collections::BTreeSet;

use super::durability::{self, FlushMode};
use super::evaluation::evaluate_worst_case;
use super::scenario::{Scenario, groups_with_required_anti_affinity, pod_placements, unschedulable_pods};
use super::{
    Assessment, Assumption, AssumptionKind, Failure, Messages, NodeStatus, Outcome, PauseBasis, Reason, Status, pause,
};
use crate::cluster::agent::GUARD_MARKER;
use crate::cluster::model::{Brokers, Known, Model, ModelSource, PodGroup};
use crate::cluster::{Cluster, ConfigEntry, ExternalAddress, Role, naming};
use crate::diagnostic::{Code, Diagnostics, Severity, msg};
use crate::lint::rules;
use crate::rocketmq::Version;
use crate::values::{MessageType, Mode, ServiceType};

/// The input of a failure simulation: a cluster's [`Model`], its live status, and its lint findings.
#[derive(Clone, Debug)]
pub struct Setup {
    pub(crate) model: Model,
    /// The independent clusters in `model`, each with the name of a broker workload; empty unless there are several.
    pub(crate) clusters: Vec<(String, Model)>,
    pub(crate) status: Status,
    /// True if every broker Pod runs `rmq`'s coordinator sidecar with all features enabled. The sidecar shortens
    /// failovers.
    pub(crate) has_coordinator: bool,
    /// True if a server has a failover timeout above the default.
    pub(crate) has_slow_timers: bool,
    /// The brokers' RocketMQ version, if it is a later minor version than `rmq` knows. No outcome is known then.
    pub(crate) untested_version: Option<Version>,
    /// True if the values set `zones`, which states that the cluster should survive a zone outage.
    pub(crate) declares_zones: bool,
    /// The codes of the lint findings that report message loss.
    risks: Vec<Code>,
    /// The assumptions that apply to every failure, because they follow from the input alone.
    pub(crate) assumptions: Vec<Assumption>,
}

impl From<Model> for Setup {
    fn from(model: Model) -> Self {
        let mut risks = Vec::new();
        for code in model.brokers.iter().flat_map(durability::message_loss_defects).filter_map(super::LossCause::code) {
            push_unique(&mut risks, code);
        }
        Self {
            model,
            clusters: Vec::new(),
            status: Status::default(),
            has_coordinator: false,
            has_slow_timers: false,
            untested_version: None,
            declares_zones: false,
            risks,
            assumptions: Vec::new(),
        }
    }
}

/// Builds a setup without rendering the values, so patches and affinity rules are reported as not evaluated. Use
/// [`pipeline::setup`](crate::pipeline::setup) to evaluate them.
impl From<&Cluster> for Setup {
    fn from(cluster: &Cluster) -> Self {
        let mut model = Model::from(cluster);
        let flush_type = cluster.default_flush_type().filter(|(key, _)| cluster.brokers.config_entry(key).is_none());
        let rendered = flush_type.into_iter().chain(cluster.expects_replication_guard().then_some(GUARD_MARKER));
        let fact = |text: &str| cluster.mode.with(text.to_owned());
        let mut entries = cluster.brokers.config_unchecked.clone();
        entries.extend(rendered.map(|(key, value)| ConfigEntry { key: fact(key), value: fact(value) }));
        for brokers in &mut model.brokers {
            brokers.config.iter_mut().for_each(|config| config.extend_from_slice(&entries));
        }
        let mut setup = Self::from(model).with_values(cluster);
        if let Some(zones) = cluster.zones() {
            setup.spread_across_zones(zones.value);
        }
        if !cluster.has_agent() {
            setup.add_risk_without_agent();
        }
        let coordinator = &cluster.values.broker.coordinator;
        // The four flags are the features of the coordinator sidecar, and all must be enabled.
        setup.has_coordinator = cluster.has_coordinator()
            && coordinator.election
            && coordinator.copying
            && coordinator.masters
            && coordinator.epochs;
        let has_affinity = cluster.processes().any(|process| {
            matches!(process.role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy)
                && process.workload.affinity.as_mapping().is_some_and(|rules| rules.iter().next().is_some())
        });
        let unevaluated = [(!cluster.patches.is_empty()).then_some("patches"), has_affinity.then_some("affinity")];
        let unevaluated_fields = unevaluated.into_iter().flatten();
        setup.assumptions.extend(Assumption::with_subjects(AssumptionKind::UnreadValues, unevaluated_fields));
        setup
    }
}

fn push_unique<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}

/// The lowest code of the security rules (RMQ700). Security findings do not affect the outcome of a failure.
const FIRST_SECURITY_CODE: u16 = 700;

impl Setup {
    /// Returns the model of the cluster's Pods and nodes.
    pub fn model(&self) -> &Model {
        &self.model
    }

    /// Adds each unknown name as a node on which every Pod is allowed to run. Adding a node discards the live Pod
    /// placement. Diagrams use this for their example nodes.
    #[must_use]
    pub fn with_nodes(mut self, names: &[String]) -> Self {
        for name in names {
            if !self.is_known_name(name) {
                self.status.placement.clear();
                self.model.nodes.push(name.clone());
            }
        }
        self
    }

    /// Adds information that only the values contain: the node list, and the node through which clients reach the
    /// proxies.
    pub(crate) fn with_values(mut self, cluster: &Cluster) -> Self {
        let Model { nodes, proxies, .. } = Model::from(cluster);
        for (modelled, declared) in self.model.proxies.iter_mut().zip(proxies) {
            modelled.entrance = declared.entrance;
        }
        self.assumptions.retain(|assumption| assumption.premise != AssumptionKind::ProxyAddress);
        // If the proxies' external address is not that of a listed node, assume that it stays reachable.
        let is_listed =
            |external: &ExternalAddress| cluster.nodes.iter().any(|node| node.address.value == external.address);
        let on_node_port = cluster.proxies.iter().filter(|proxies| *proxies.service == ServiceType::NodePort);
        let unlisted = on_node_port
            .filter(|proxies| !proxies.entrance.as_ref().is_some_and(is_listed))
            .map(|_| naming::proxies(&cluster.release.name));
        self.assumptions.extend(Assumption::with_subjects(AssumptionKind::ProxyAddress, unlisted));
        let topics = cluster.topics.iter().flat_map(|declared| &declared.topics).filter(|_| cluster.groups.len() > 1);
        let fifo_topics = topics.filter(|topic| topic.r#type == MessageType::Fifo).map(|topic| &topic.name);
        self.assumptions.extend(Assumption::with_subjects(AssumptionKind::FifoTopics, fifo_topics));
        // With anti-affinity (`is_apart`), a group with more brokers than nodes leaves the extra brokers Pending
        // (RMQ310).
        let pod_groups = self.model.brokers.iter_mut().flat_map(|brokers| &mut brokers.pod_groups);
        pod_groups
            .filter(|pod_group| pod_group.is_apart && pod_group.pods.len() > nodes.len())
            .for_each(|pod_group| pod_group.restrict_to_nodes(&nodes));
        self.model.nodes = nodes;
        self.untested_version =
            self.untested_version.or(Some(*cluster.version).filter(|version| version.is_untested_minor()));
        self.declares_zones = cluster.zones().is_some();
        self
    }

    /// Records that failovers in controller mode can lose messages, because brokers lack the replication guard.
    pub(crate) fn add_risk_without_agent(&mut self) {
        if self.model.brokers.iter().any(|brokers| brokers.has_mode(Mode::Controller)) {
            push_unique(&mut self.risks, rules::agent_disabled::CODE);
        }
    }

    /// Records the lint findings to report with an outcome. Findings about message loss (`message_loss_codes` and
    /// ephemeral storage) become risks. Other errors, except those about security, become one assumption.
    pub(crate) fn add_findings(&mut self, findings: &Diagnostics, message_loss_codes: &[Code]) {
        let mut errors = Vec::new();
        for finding in findings.iter() {
            if message_loss_codes.contains(&finding.code) || finding.code == rules::storage_ephemeral::CODE {
                push_unique(&mut self.risks, finding.code);
            } else if finding.severity == Severity::Error
                && finding.code.number < FIRST_SECURITY_CODE
                && !self.risks.contains(&finding.code)
            {
                push_unique(&mut errors, finding.code.to_string());
            }
        }
        self.assumptions.extend(Assumption::with_subjects(AssumptionKind::LintErrors, errors));
    }

    /// Returns true if the input has a Pod, a node or a zone with this name.
    pub(crate) fn is_known_name(&self, name: &str) -> bool {
        self.classify_name(name) != AssumptionKind::UnknownName
    }

    /// Returns whether `name` refers to a Pod, a node, a zone or nothing in the input, in that order of precedence.
    pub(super) fn classify_name(&self, name: &str) -> AssumptionKind {
        let pods = || self.model.pod_groups().flat_map(|pod_group| pod_placements(pod_group, &self.status));
        if pods().any(|(pod, _)| pod == name) {
            AssumptionKind::Pod
        } else if self.model.has(name)
            || pods().any(|(_, node)| node == Some(name))
            || self.status.nodes.iter().any(|node| node.name == name)
        {
            AssumptionKind::Node
        } else if self.nodes_in_zone(name).next().is_some() {
            AssumptionKind::Zone
        } else {
            AssumptionKind::UnknownName
        }
    }

    /// Returns the nodes of a zone or region.
    pub(super) fn nodes_in_zone(&self, zone: &str) -> impl Iterator<Item = &NodeStatus> {
        self.status.nodes.iter().filter(move |node| node.zone.iter().chain(&node.region).any(|name| name == zone))
    }

    /// Returns the outcome of a failure with its assumptions. With several clusters, it reports the worst affected one.
    ///
    /// # Errors
    ///
    /// Returns the reason if the input lacks information that determines the outcome, or if its version is untested.
    pub fn assess(&self, failure: &Failure) -> Known<Assessment> {
        if *failure == Failure::AnyZone {
            return self.assess_any_zone();
        }
        let zones = self.named_zones(failure);
        let (failure, assumptions) = self.resolve_names(failure);
        self.assess_worst_cluster(|cluster| {
            let Failure::Named(names) = &failure else {
                return cluster.evaluate(&cluster.status, &failure, assumptions.clone());
            };
            // A Pod of another cluster must not be counted as an unknown node.
            let is_pod_of_other_cluster = |name: &str| {
                cluster.classify_name(name) != AssumptionKind::Pod && self.classify_name(name) == AssumptionKind::Pod
            };
            let names = names.iter().filter(|name| !is_pod_of_other_cluster(name)).cloned().collect();
            if zones.is_empty() {
                cluster.evaluate(&cluster.status, &Failure::Named(names), assumptions.clone())
            } else {
                cluster.evaluate_zones(&zones, names, assumptions.clone())
            }
        })
    }

    /// Runs `assess` on each independent cluster, and returns the worst result.
    pub(super) fn assess_worst_cluster(&self, assess: impl Fn(&Self) -> Known<Assessment>) -> Known<Assessment> {
        if self.clusters.is_empty() {
            return assess(self);
        }
        let mut single = Self { clusters: Vec::new(), ..self.clone() };
        let mut all = Vec::new();
        for (name, model) in &self.clusters {
            single.model.clone_from(model);
            let mut assessment = assess(&single)?;
            assessment.assumptions.extend(Assumption::with_subjects(AssumptionKind::WorstCluster, [name]));
            all.push(assessment);
        }
        // If several clusters are equally affected, the first one is reported.
        let severity_key = |assessment: &Assessment| {
            (!assessment.outcome.is_survived(), assessment.outcome.severity_key(), assessment.assumptions.len())
        };
        all.into_iter().rev().max_by_key(severity_key).ok_or_else(|| "the input contains no brokers".into())
    }

    /// Assesses a failure in a single cluster. Zones in the failure must already be expanded to their nodes.
    /// `status` gives the placement of the Pods; for a zone failure, it differs from the status in the input.
    pub(super) fn evaluate(
        &self,
        status: &Status,
        failure: &Failure,
        mut assumptions: Vec<Assumption>,
    ) -> Known<Assessment> {
        if let Some(version) = self.untested_version {
            return Err(msg!("`rmq` is not tested with RocketMQ {}", version));
        }
        let evaluation = evaluate_worst_case(&self.model, status, failure, None)?;
        let outcome = evaluation.outcome;
        let fails_only_pods =
            !assumptions.is_empty() && assumptions.iter().all(|assumption| assumption.premise == AssumptionKind::Pod);
        assumptions.extend(self.anti_affinity_assumptions(status, failure, &outcome)?);
        // A node that keeps running closes the connections of its failed Pods.
        if !fails_only_pods && !self.model.proxies.is_empty() {
            assumptions.push(Assumption::new(AssumptionKind::GrpcKeepalive));
        }
        assumptions.extend(self.missing_input_assumptions(&outcome));
        // The proxies' address is irrelevant if only Pods fail.
        let applies =
            |assumption: &&Assumption| !(fails_only_pods && assumption.premise == AssumptionKind::ProxyAddress);
        assumptions.extend(self.assumptions.iter().filter(applies).cloned());
        assumptions.extend(self.initial_state_assumptions());
        let is_degraded = assumptions.iter().any(|assumption| {
            matches!(
                assumption.premise,
                AssumptionKind::Unready
                    | AssumptionKind::UnreadyUnnamed
                    | AssumptionKind::Isolated
                    | AssumptionKind::Unschedulable
                    | AssumptionKind::TooFewZones
            )
        });
        let failed_names = if let Failure::Named(names) = failure { names } else { &evaluation.nodes };
        let pause_basis = if self.has_slow_timers {
            PauseBasis::Unknown
        } else if self.has_coordinator && !is_degraded && pause::is_measured(&self.model) {
            PauseBasis::Measured
        } else {
            PauseBasis::Estimated
        };
        Ok(Assessment {
            pause_basis,
            causes: evaluation.causes,
            risks: self.risks.clone(),
            pending: self.pods_left_pending(failed_names),
            worst_nodes: if outcome.is_survived() { Vec::new() } else { evaluation.nodes },
            any_zone: None,
            assumptions,
            outcome,
        })
    }

    /// Replaces each zone with its nodes, and records how each name was interpreted.
    fn resolve_names(&self, failure: &Failure) -> (Failure, Vec<Assumption>) {
        let Failure::Named(requested) = failure else { return (failure.clone(), Vec::new()) };
        let (mut names, mut assumptions) = (Vec::new(), Vec::new());
        for premise in [AssumptionKind::Pod, AssumptionKind::Node, AssumptionKind::Zone, AssumptionKind::UnknownName] {
            let mut matching = Vec::new();
            for name in requested.iter().filter(|name| self.classify_name(name) == premise) {
                match premise {
                    AssumptionKind::Zone => matching.extend(self.nodes_in_zone(name).map(|node| node.name.clone())),
                    _ => push_unique(&mut matching, name.clone()),
                }
            }
            names.extend(matching.iter().cloned());
            assumptions.extend(Assumption::with_subjects(premise, matching));
        }
        (Failure::Named(names), assumptions)
    }

    /// Returns an assumption for each role whose preferred anti-affinity matters: if the scheduler ignored the
    /// preference, more clients would be cut off.
    fn anti_affinity_assumptions(
        &self,
        status: &Status,
        failure: &Failure,
        outcome: &Outcome,
    ) -> Known<Vec<Assumption>> {
        let proxies = self.model.proxies.iter().map(|proxies| &proxies.pod_group);
        let roles: [(_, _, Vec<&PodGroup>); 2] = [
            (Role::NameServer, AssumptionKind::NameServersSpread, self.model.name_server_groups.iter().collect()),
            (Role::Proxy, AssumptionKind::ProxiesSpread, proxies.collect()),
        ];
        let mut assumptions = Vec::new();
        for (role, kind, pod_groups) in roles {
            // Anti-affinity (`is_apart`) without a `circle` is only preferred.
            let preferred = pod_groups.into_iter().filter(|pod_group| pod_group.is_apart && pod_group.circle.is_none());
            let at_risk = preferred.filter(|pod_group| !self.zone_spread_keeps_a_pod(pod_group, failure));
            let names = at_risk.map(|pod_group| &pod_group.name);
            let Some(assumption) = Assumption::with_subjects(kind, names) else { continue };
            let without_preference = evaluate_worst_case(&self.model, status, failure, Some(role))?;
            if without_preference.outcome.cut_off != outcome.cut_off {
                assumptions.push(assumption);
            }
        }
        Ok(assumptions)
    }

    /// Returns the assumptions about name servers, controllers and RocketMQ versions that the input does not describe.
    fn missing_input_assumptions(&self, outcome: &Outcome) -> impl Iterator<Item = Assumption> + use<> {
        let Model { brokers, controllers, name_server_groups: name_servers, .. } = &self.model;
        let has_failover = outcome.groups.iter().any(|group| group.reason == Reason::TakenOver);
        let lacks_controllers =
            controllers.is_empty() && brokers.iter().any(|brokers| brokers.has_mode(Mode::Controller));
        let could_defect_matter = !outcome.affects_no_broker() && outcome.messages != Messages::Lost;
        let unversioned = brokers.iter().filter(|brokers| {
            could_defect_matter
                && brokers.version.is_err()
                && (brokers.has_mode(Mode::Controller) || brokers.has_mode(Mode::Dledger))
        });
        let all = [
            name_servers.is_empty().then(|| Assumption::new(AssumptionKind::NameServersElsewhere)),
            (has_failover && lacks_controllers).then(|| Assumption::new(AssumptionKind::ControllersElsewhere)),
            Assumption::with_subjects(AssumptionKind::UnknownVersion, unversioned.map(|brokers| &brokers.label)),
        ];
        all.into_iter().flatten()
    }

    /// Returns the assumptions about the cluster before the failure: unready Pods, cordons, placement and flush mode.
    fn initial_state_assumptions(&self) -> Vec<Assumption> {
        let status = &self.status;
        let cordoned = status.nodes.iter().filter(|node| node.is_cordoned);
        let all = [
            Assumption::with_subjects(AssumptionKind::Unready, &status.unready),
            Assumption::with_subjects(AssumptionKind::Isolated, &status.isolated),
            Assumption::with_subjects(
                AssumptionKind::UnreadyUnnamed,
                status.unready_counts.iter().map(|unready_count| &unready_count.workload),
            ),
            Assumption::with_subjects(AssumptionKind::Unschedulable, unschedulable_pods(&self.model, status)),
            Assumption::with_subjects(AssumptionKind::Cordoned, cordoned.map(|node| &node.name)),
            (!status.placement.is_empty()).then(|| Assumption::new(AssumptionKind::LivePlacement)),
            Some(Assumption::new(AssumptionKind::InSync)),
        ];
        let mut state: Vec<Assumption> = all.into_iter().flatten().collect();
        for brokers in self.model.brokers.iter().filter(|brokers| !brokers.pod_groups.is_empty()) {
            let premise = match durability::flush_mode(brokers) {
                FlushMode::Sync => AssumptionKind::SyncFlush,
                FlushMode::MasterOnly => AssumptionKind::MasterFlush,
                FlushMode::Async => AssumptionKind::AsyncFlush,
                FlushMode::Dledger => AssumptionKind::DledgerFlush,
                FlushMode::Unknown => AssumptionKind::UnknownFlush,
            };
            push_unique(&mut state, Assumption::new(premise));
            if brokers.has_mode(Mode::Dledger) || brokers.has_mode(Mode::Controller) && !self.has_guard(brokers) {
                push_unique(&mut state, Assumption::new(AssumptionKind::NoGoRetries));
            }
        }
        state
    }

    /// Returns true if these brokers in controller mode are set up to load the replication guard.
    fn has_guard(&self, brokers: &Brokers) -> bool {
        if self.model.source == ModelSource::Values {
            return !self.risks.contains(&rules::agent_disabled::CODE);
        }
        brokers.config.iter().flatten().any(|entry| (entry.key.as_str(), entry.value.as_str()) == GUARD_MARKER)
    }

    /// Returns the failed Pods that stay Pending, because the only nodes that fit them are cordoned. `names` lists the
    /// failed nodes and Pods.
    fn pods_left_pending(&self, names: &[String]) -> Vec<String> {
        let mut pending = Vec::new();
        let nodes = self.status.nodes.iter().filter(|node| node.is_ready && !names.contains(&node.name));
        let (cordoned, schedulable): (Vec<&NodeStatus>, Vec<&NodeStatus>) = nodes.partition(|node| node.is_cordoned);
        if cordoned.is_empty() {
            return pending;
        }
        let scenario = Scenario::new(&self.model, &self.status, (names, 0), None);
        let groups_on_distinct_nodes: BTreeSet<_> =
            groups_with_required_anti_affinity(&self.model).map(|pod_group| pod_group.name.as_str()).collect();
        for pod_group in self.model.pod_groups() {
            let failed: Vec<&str> = scenario.known_failed_pods(pod_group).map(|(pod, _)| pod).collect();
            let mut occupied = BTreeSet::new();
            if groups_on_distinct_nodes.contains(pod_group.name.as_str()) {
                let others = pod_placements(pod_group, &self.status).filter(|(pod, _)| !failed.contains(pod));
                occupied.extend(others.filter_map(|(_, node)| node));
            }
            for (index, pod) in pod_group.pods.iter().enumerate().filter(|(_, pod)| failed.contains(&pod.as_str())) {
                let fits = |node: &&NodeStatus| {
                    !occupied.contains(node.name.as_str())
                        && pod_group.nodes.get(index).is_none_or(|pinned| *pinned == node.name)
                };
                if !schedulable.iter().any(fits) && cordoned.iter().any(fits) {
                    push_unique(&mut pending, pod.clone());
                }
            }
        }
        pending
    }
}
