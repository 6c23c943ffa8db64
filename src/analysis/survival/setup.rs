//! A cluster as `rmq survives` sees it, and the assumptions that an outcome needs.

use std::collections::BTreeSet;

use super::durability::{self, Flush};
use super::evaluation::worst;
use super::failure::{Failure, exclusive_teams, placed, unschedulable};
use super::{Assessment, Assumption, Loss, Messages, NodeStatus, Outcome, Premise, Reason, Status, pause};
use crate::analysis::lint::checks;
use crate::cluster::model::{Known, Model, Team};
use crate::cluster::{Cluster, Entrance, Role, naming};
use crate::diagnostic::{Code, Diagnostics, Severity};
use crate::values::{Mode, ServiceType};

/// A cluster whose failures can be assessed: its [`Model`], and what else affects the outcome.
#[derive(Clone, Debug)]
pub struct Setup {
    pub(crate) model: Model,
    /// The independent clusters in `model`, each with the name of a broker workload; empty unless there are several.
    pub(crate) clusters: Vec<(String, Model)>,
    pub(crate) status: Status,
    /// True when every broker Pod runs the coordinator with all its features.
    pub(crate) has_coordinator: bool,
    /// The findings that report message loss.
    risks: Vec<Code>,
    /// The assumptions that follow from the input alone.
    pub(crate) assumptions: Vec<Assumption>,
}

impl From<Model> for Setup {
    fn from(model: Model) -> Self {
        let mut risks = Vec::new();
        for code in model.brokers.iter().flat_map(durability::defects).filter_map(super::Cause::code) {
            add(&mut risks, code);
        }
        Self {
            model,
            clusters: Vec::new(),
            status: Status::default(),
            has_coordinator: false,
            risks,
            assumptions: Vec::new(),
        }
    }
}

/// Reads the values without rendering them, so patches and affinity rules are only listed as not evaluated.
/// [`pipeline::setup`](crate::pipeline::setup) evaluates them.
impl From<&Cluster> for Setup {
    fn from(cluster: &Cluster) -> Self {
        let mut model = Model::from(cluster);
        for brokers in &mut model.brokers {
            brokers.config.iter_mut().for_each(|config| config.extend_from_slice(&cluster.brokers.config_unchecked));
        }
        let mut setup = Self::from(model).with_values(cluster);
        let coordinator = cluster.brokers.coordinator;
        setup.has_coordinator = cluster.has_coordinator()
            && coordinator.election
            && coordinator.copying
            && coordinator.masters
            && coordinator.epochs;
        let has_affinity = cluster.processes().any(|process| {
            matches!(process.role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy)
                && process.workload.affinity.as_mapping().is_some_and(|rules| rules.iter().next().is_some())
        });
        let unread = [(!cluster.patches.is_empty()).then_some("patches"), has_affinity.then_some("affinity")];
        setup.assumptions.extend(Assumption::about(Premise::UnreadValues, unread.into_iter().flatten()));
        setup
    }
}

fn add<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}

/// Codes from here on are about access control, which does not affect a failure.
const FIRST_SECURITY_CODE: u16 = 700;

impl Setup {
    /// Returns the model.
    pub fn model(&self) -> &Model {
        &self.model
    }

    /// Declares that these names, unless they are known, are nodes of a drawing: any Pod may be on one of them.
    #[must_use]
    pub fn with_nodes(mut self, names: &[String]) -> Self {
        for name in names {
            if !self.knows(name) {
                self.status.placement.clear();
                self.model.nodes.push(name.clone());
            }
        }
        self
    }

    /// Adds what only values tell: the list of nodes, and the node through which clients reach the proxies.
    pub(crate) fn with_values(mut self, cluster: &Cluster) -> Self {
        let Model { nodes, proxies, .. } = Model::from(cluster);
        for (own, known) in self.model.proxies.iter_mut().zip(proxies) {
            own.entrance = known.entrance;
        }
        self.assumptions.retain(|assumption| assumption.premise != Premise::ProxyAddress);
        let is_listed = |entrance: &Entrance| cluster.nodes.iter().any(|node| node.address.value == entrance.address);
        let unlisted = cluster.proxies.iter().filter(|proxies| {
            *proxies.service == ServiceType::NodePort && !proxies.entrance.as_ref().is_some_and(is_listed)
        });
        let unlisted = unlisted.map(|_| naming::proxies(&cluster.release.name));
        self.assumptions.extend(Assumption::about(Premise::ProxyAddress, unlisted));
        // As RMQ310 reports, brokers beyond the number of nodes stay Pending.
        let teams = self.model.brokers.iter_mut().flat_map(|brokers| &mut brokers.teams);
        teams.filter(|team| team.is_apart && team.pods.len() > nodes.len()).for_each(|team| team.confine(&nodes));
        self.model.nodes = nodes;
        self
    }

    /// Records the lint findings that qualify an outcome: those with a code of `message_loss`, and other errors.
    pub(crate) fn consider(&mut self, findings: &Diagnostics, message_loss: &[Code]) {
        let mut errors = Vec::new();
        for finding in findings.iter() {
            if message_loss.contains(&finding.code) || finding.code == checks::STORAGE_EPHEMERAL {
                add(&mut self.risks, finding.code);
            } else if finding.severity == Severity::Error
                && finding.code.number < FIRST_SECURITY_CODE
                && !self.risks.contains(&finding.code)
            {
                add(&mut errors, finding.code.to_string());
            }
        }
        self.assumptions.extend(Assumption::about(Premise::LintErrors, errors));
    }

    /// Returns true for a Pod, a node or a zone that the input names.
    pub(crate) fn knows(&self, name: &str) -> bool {
        self.meaning(name) != Premise::UnknownName
    }

    fn meaning(&self, name: &str) -> Premise {
        let pods = || self.model.teams().flat_map(|team| placed(team, &self.status));
        if pods().any(|(pod, _)| pod == name) {
            Premise::Pod
        } else if self.model.has(name)
            || pods().any(|(_, node)| node == Some(name))
            || self.status.nodes.iter().any(|node| node.name == name)
        {
            Premise::Node
        } else if self.nodes_in(name).next().is_some() {
            Premise::Zone
        } else {
            Premise::UnknownName
        }
    }

    fn nodes_in(&self, zone: &str) -> impl Iterator<Item = &NodeStatus> {
        self.status.nodes.iter().filter(move |node| node.domains.iter().any(|domain| domain == zone))
    }

    /// Returns the outcome of a loss, and the assumptions behind it. Of several clusters, the worst affected one counts.
    ///
    /// # Errors
    ///
    /// Why the outcome cannot be determined, as a clause.
    pub fn assess(&self, loss: &Loss) -> Known<Assessment> {
        let (loss, assumptions) = self.resolve(loss);
        if self.clusters.is_empty() {
            return self.evaluate(&loss, assumptions);
        }
        let mut single = Self { clusters: Vec::new(), ..self.clone() };
        let mut all = Vec::new();
        for (name, model) in &self.clusters {
            single.model.clone_from(model);
            // A Pod of another cluster must not be counted as an unknown node.
            let is_relevant =
                |name: &&String| single.meaning(name) == Premise::Pod || self.meaning(name) != Premise::Pod;
            let own = match &loss {
                Loss::Named(names) => Loss::Named(names.iter().filter(is_relevant).cloned().collect()),
                other => other.clone(),
            };
            let mut assessment = single.evaluate(&own, assumptions.clone())?;
            assessment.assumptions.extend(Assumption::about(Premise::WorstCluster, [name]));
            all.push(assessment);
        }
        // Among equally bad ones, the first is reported.
        let weight = |one: &Assessment| (!one.outcome.is_survived(), one.outcome.weight(), one.assumptions.len());
        all.into_iter().rev().max_by_key(weight).ok_or_else(|| "no brokers are described".into())
    }

    /// Assesses a loss whose names are resolved.
    fn evaluate(&self, loss: &Loss, mut assumptions: Vec<Assumption>) -> Known<Assessment> {
        let evaluation = worst(&self.model, &self.status, loss, None)?;
        let outcome = evaluation.outcome;
        let are_only_pods = !assumptions.is_empty() && assumptions.iter().all(|one| one.premise == Premise::Pod);
        assumptions.extend(self.preferences(loss, &outcome)?);
        assumptions.extend(self.unknowns(&outcome));
        let applies = |one: &&Assumption| !(are_only_pods && one.premise == Premise::ProxyAddress);
        assumptions.extend(self.assumptions.iter().filter(applies).cloned());
        assumptions.extend(self.state());
        let is_degraded = assumptions
            .iter()
            .any(|one| matches!(one.premise, Premise::Unready | Premise::UnreadyUnnamed | Premise::Unschedulable));
        Ok(Assessment {
            is_pause_measured: self.has_coordinator && !is_degraded && pause::is_measured(&self.model),
            causes: evaluation.causes,
            risks: self.risks.clone(),
            pending: self.pending(if let Loss::Named(names) = loss { names } else { &evaluation.nodes }),
            worst_nodes: if outcome.is_survived() { Vec::new() } else { evaluation.nodes },
            assumptions,
            outcome,
        })
    }

    /// Replaces each zone by its nodes, and says what each name was taken to be.
    fn resolve(&self, loss: &Loss) -> (Loss, Vec<Assumption>) {
        let Loss::Named(given) = loss else { return (loss.clone(), Vec::new()) };
        let (mut names, mut assumptions) = (Vec::new(), Vec::new());
        for premise in [Premise::Pod, Premise::Node, Premise::Zone, Premise::UnknownName] {
            let mut own = Vec::new();
            for name in given.iter().filter(|name| self.meaning(name) == premise) {
                match premise {
                    Premise::Zone => own.extend(self.nodes_in(name).map(|node| node.name.clone())),
                    _ => add(&mut own, name.clone()),
                }
            }
            names.extend(own.iter().cloned());
            assumptions.extend(Assumption::about(premise, own));
        }
        (Loss::Named(names), assumptions)
    }

    /// Returns the preferred anti-affinity rules without which the outcome would be worse.
    fn preferences(&self, loss: &Loss, outcome: &Outcome) -> Known<Vec<Assumption>> {
        let proxies = self.model.proxies.iter().map(|proxies| &proxies.team);
        let all: [(_, _, Vec<&Team>); 2] = [
            (Role::NameServer, Premise::NameServersSpread, self.model.registries.iter().collect()),
            (Role::Proxy, Premise::ProxiesSpread, proxies.collect()),
        ];
        let mut assumptions = Vec::new();
        for (role, premise, teams) in all {
            let preferred = teams.into_iter().filter(|team| team.is_apart && team.circle.is_none());
            let Some(assumption) = Assumption::about(premise, preferred.map(|team| &team.name)) else { continue };
            if worst(&self.model, &self.status, loss, Some(role))?.outcome.cut_off != outcome.cut_off {
                assumptions.push(assumption);
            }
        }
        Ok(assumptions)
    }

    /// Returns what the outcome relies on although the input does not describe it.
    fn unknowns(&self, outcome: &Outcome) -> impl Iterator<Item = Assumption> + use<> {
        let Model { brokers, controllers, registries, .. } = &self.model;
        let has_failover = outcome.groups.iter().any(|fate| fate.reason == Reason::TakenOver);
        let lacks_controllers = controllers.is_empty() && brokers.iter().any(|one| one.is_in(Mode::Controller));
        let may_have_defect = !outcome.spares_brokers() && outcome.messages != Messages::Lost;
        let unknown = brokers.iter().filter(|one| {
            may_have_defect && one.version.is_err() && (one.is_in(Mode::Controller) || one.is_in(Mode::Dledger))
        });
        let all = [
            registries.is_empty().then(|| Assumption::new(Premise::NameServersElsewhere)),
            (has_failover && lacks_controllers).then(|| Assumption::new(Premise::ControllersElsewhere)),
            Assumption::about(Premise::UnknownVersion, unknown.map(|one| &one.label)),
        ];
        all.into_iter().flatten()
    }

    /// Returns the state of the cluster before the failure.
    fn state(&self) -> Vec<Assumption> {
        let status = &self.status;
        let cordoned = status.nodes.iter().filter(|node| node.is_cordoned);
        let all = [
            Assumption::about(Premise::Unready, &status.unready),
            Assumption::about(Premise::UnreadyUnnamed, status.shortfalls.iter().map(|one| &one.workload)),
            Assumption::about(Premise::Unschedulable, unschedulable(&self.model, status)),
            Assumption::about(Premise::Cordoned, cordoned.map(|node| &node.name)),
            (!status.placement.is_empty()).then(|| Assumption::new(Premise::LivePlacement)),
            Some(Assumption::new(Premise::InSync)),
        ];
        let mut state: Vec<Assumption> = all.into_iter().flatten().collect();
        for brokers in self.model.brokers.iter().filter(|brokers| !brokers.teams.is_empty()) {
            let premise = match durability::flush(brokers) {
                Flush::Sync => Premise::SyncFlush,
                Flush::Async => Premise::AsyncFlush,
                Flush::Dledger => Premise::DledgerFlush,
                Flush::Unknown => Premise::UnknownFlush,
            };
            add(&mut state, Assumption::new(premise));
        }
        state
    }

    /// Returns the failed Pods that no node accepts again because of a cordon.
    fn pending(&self, names: &[String]) -> Vec<String> {
        let mut pending = Vec::new();
        let nodes = self.status.nodes.iter().filter(|node| node.is_ready && !names.contains(&node.name));
        let (cordoned, open): (Vec<&NodeStatus>, Vec<&NodeStatus>) = nodes.partition(|node| node.is_cordoned);
        if cordoned.is_empty() {
            return pending;
        }
        let failure = Failure::new(&self.model, &self.status, (names, 0), None);
        let mut exclusive = BTreeSet::new();
        exclusive.extend(exclusive_teams(&self.model).map(|team| team.name.as_str()));
        for team in self.model.teams() {
            let failed: Vec<&str> = failure.named_pods(team).map(|(pod, _)| pod).collect();
            let mut taken = BTreeSet::new();
            if exclusive.contains(team.name.as_str()) {
                let others = placed(team, &self.status).filter(|(pod, _)| !failed.contains(pod));
                taken.extend(others.filter_map(|(_, node)| node));
            }
            for (number, pod) in team.pods.iter().enumerate().filter(|(_, pod)| failed.contains(&pod.as_str())) {
                let fits = |node: &&NodeStatus| {
                    !taken.contains(node.name.as_str()) && team.nodes.get(number).is_none_or(|own| *own == node.name)
                };
                if !open.iter().any(fits) && cordoned.iter().any(fits) {
                    add(&mut pending, pod.clone());
                }
            }
        }
        pending
    }
}
