//! Shows the conditions that affect clients: lint errors, simulated failures, and example nodes.

use super::picture::{Client, Office, Picture, Pod};
use super::said;
use crate::analysis::survival::{Assessment, CutOff, Outcome, Reason, Sending};
use crate::cluster::model::{Fault, Model};
use crate::cluster::reach::Verdict;
use crate::diagnostic::{Code, Severity};
use crate::i18n::Language;

/// A condition that overrides the verdict of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outage {
    /// Producers cannot send until the failed node or Pod recovers.
    Stops,
    /// This client may be disconnected, although others keep working.
    CutOff,
    /// The nodes are examples. The client works once the user enters real nodes.
    Example,
    /// The error with this code prevents all clients from connecting.
    Broken(Code),
    /// The addresses are reachable, but the cluster has errors.
    Doubted,
    /// Producers resume after a pause. Holds the maximum and the median in seconds, if they were measured.
    Pause(Option<(u32, u32)>),
}

impl Outage {
    pub(super) fn text(self, language: Language) -> String {
        match self {
            Self::Stops => said::STOPS.text(language).to_owned(),
            Self::CutOff => said::MAY_STOP.text(language).to_owned(),
            Self::Example => said::GIVE_NODES.text(language).to_owned(),
            Self::Broken(code) => said::BROKEN.with(language, &[&code.to_string()]),
            Self::Doubted => said::DOUBTED.text(language).to_owned(),
            Self::Pause(None) => said::BACK.text(language).to_owned(),
            Self::Pause(Some((most, usual))) => {
                said::BACK_MOSTLY.with(language, &[&usual.to_string(), &most.to_string()])
            }
        }
    }
}

/// The codes of errors that break every client: no name server responds, or the advertised address is unreachable.
const FOR_ALL: [u16; 2] = [203, 510];

impl Picture {
    /// Marks all clients as waiting for real nodes, because the nodes in the values are examples.
    #[must_use]
    pub fn of_examples(self) -> Self {
        self.with(Some(Outage::Example))
    }

    /// Overrides the client verdicts if any finding is an error.
    pub(super) fn despite(self, faults: &[Fault]) -> Self {
        let mut errors = faults.iter().map(|fault| &fault.finding).filter(|one| one.severity == Severity::Error);
        let broken = errors.clone().find(|one| FOR_ALL.contains(&one.code.number)).map(|one| Outage::Broken(one.code));
        self.with(broken.or_else(|| errors.next().map(|_| Outage::Doubted)))
    }

    fn with(mut self, outage: Option<Outage>) -> Self {
        for client in self.clients.iter_mut().filter(|client| client.verdict != Verdict::Fails) {
            client.outage = outage;
        }
        self
    }

    /// Marks nodes and Pods as failed, and shows the outcome if it is known.
    #[must_use]
    pub fn without(self, gone: &[String], model: &Model, outcome: Option<&Outcome>) -> Self {
        self.failed(gone, outcome, outcome.and_then(|outcome| outcome.usual_pause(model)))
    }

    /// Like [`Self::without`], but takes an assessment, which also knows whether the coordinator runs.
    #[must_use]
    pub fn after(self, gone: &[String], assessment: Option<&Assessment>) -> Self {
        self.failed(gone, assessment.map(Assessment::outcome), assessment.and_then(Assessment::usual_pause))
    }

    fn failed(mut self, gone: &[String], outcome: Option<&Outcome>, usual_pause: Option<u32>) -> Self {
        gone.clone_into(&mut self.gone);
        let Some(outcome) = outcome else { return self };
        for client in self.clients.iter_mut().filter(|client| client.verdict != Verdict::Fails) {
            client.outage = match (client.outage, outage(client, outcome, usual_pause)) {
                // A failure never improves an existing outage.
                (Some(before @ Outage::Broken(_)), _) | (Some(before), None | Some(Outage::Pause(..))) => Some(before),
                (_, after) => after,
            };
        }
        if outcome.groups.iter().all(|fate| matches!(fate.reason, Reason::TakenOver | Reason::Untouched)) {
            self.groups.brokers = self.groups.brokers.iter().map(|members| self.handed_over(members)).collect();
        }
        self
    }

    /// Returns a broker group after a failover, assuming the worst case: the failed broker was its master.
    fn handed_over(&self, members: &[Pod]) -> Vec<Pod> {
        let is_gone = |member: (usize, &Pod)| self.is_gone(member.1, Some(self.node_of(member)));
        let first = |gone: bool| members.iter().enumerate().position(|member| is_gone(member) == gone);
        let change = first(true).zip(first(false));
        let office = |place| match change? {
            (lost, _) if lost == place => Some(Office::Lost),
            (_, won) => (won == place).then_some(Office::Won),
        };
        members.iter().enumerate().map(|(place, pod)| Pod { office: office(place), ..pod.clone() }).collect()
    }

    /// Returns true if the Pod or its node has failed.
    pub(super) fn is_gone(&self, pod: &Pod, node: Option<usize>) -> bool {
        let node = node.map(|number| self.node_name(number));
        self.gone.contains(&self.pod_name(pod)) || node.is_some_and(|node| self.gone.contains(&node))
    }
}

fn outage(client: &Client, outcome: &Outcome, usual_pause: Option<u32>) -> Option<Outage> {
    let is_by_proxy = client.steps.contains(&said::BEHIND_PROXIES);
    let is_cut_off = outcome.cut_off.iter().any(|why| match why {
        CutOff::AtBrokers | CutOff::AtProxies => !client.position.is_in_cluster(),
        CutOff::NoProxy => is_by_proxy,
        CutOff::NoNameServer => true,
    });
    match (outcome.sending, outcome.pause) {
        (Sending::Stops, _) => Some(Outage::Stops),
        _ if is_cut_off => Some(Outage::CutOff),
        (Sending::GoesOn, 0) => None,
        (Sending::GoesOn, most) => Some(Outage::Pause(usual_pause.map(|usual| (most, usual)))),
    }
}
