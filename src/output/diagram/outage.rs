//! Shows the conditions that affect clients: lint errors, simulated failures, and example nodes.

use super::labels;
use super::model::{Client, Diagram, Pod, RoleChange};
use crate::cluster::model::WorkloadFinding;
use crate::cluster::reach::Verdict;
use crate::diagnostic::{Code, Severity};
use crate::i18n::Language;
use crate::lint::code_sets;
use crate::survival::{Assessment, CutOff, Outcome, Reason, Sending};

/// An error or simulated failure that the diagram shows instead of a client's connectivity verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outage {
    /// Producers cannot send until the failed node or Pod recovers.
    Stops,
    /// This client may be disconnected, although others keep working.
    CutOff,
    /// The node addresses in the values are placeholders. The client works once the user enters real nodes.
    ExampleNodes,
    /// The error with this code prevents all clients from connecting.
    Broken(Code),
    /// The addresses are reachable, but the cluster has errors.
    HasErrors,
    /// Producers resume after a pause. Holds the maximum and the median pause in seconds, if they were measured.
    Pause(Option<(u32, u32)>),
}

impl Outage {
    pub(super) fn text(self, language: Language) -> String {
        match self {
            Self::Stops => labels::PRODUCERS_STOP.text(language).to_owned(),
            Self::CutOff => labels::MAY_DISCONNECT.text(language).to_owned(),
            Self::ExampleNodes => labels::NEEDS_REAL_NODES.text(language).to_owned(),
            Self::Broken(code) => labels::FAILS_WITH_CODE.format(language, &[&code.to_string()]),
            Self::HasErrors => labels::HAS_ERRORS.text(language).to_owned(),
            Self::Pause(None) => labels::RESUMES_AFTER_PAUSE.text(language).to_owned(),
            Self::Pause(Some((max, median))) => {
                labels::MEASURED_PAUSE.format(language, &[&median.to_string(), &max.to_string()])
            }
        }
    }
}

impl Diagram {
    /// Marks every client that can connect as needing real node addresses. Use it if the values contain example nodes.
    #[must_use]
    pub fn with_example_nodes(self) -> Self {
        self.with_outage(Some(Outage::ExampleNodes))
    }

    /// Overrides the client verdicts if at least one finding is an error.
    pub(super) fn with_errors(self, findings: &[WorkloadFinding]) -> Self {
        let errors = findings.iter().map(|entry| &entry.finding).filter(|finding| finding.severity == Severity::Error);
        let has_errors = errors.clone().next().is_some();
        let mut codes = errors.map(|error| error.code);
        let outage = match codes.find(|code| code_sets::BROKER_UNREACHABLE_CODES.contains(code)) {
            Some(code) => Some(Outage::Broken(code)),
            None => has_errors.then_some(Outage::HasErrors),
        };
        self.with_outage(outage)
    }

    /// Sets `outage` on every client that can otherwise connect.
    fn with_outage(mut self, outage: Option<Outage>) -> Self {
        for client in self.clients.iter_mut().filter(|client| client.verdict != Verdict::Fails) {
            client.outage = outage;
        }
        self
    }

    /// Marks nodes and Pods as failed, and shows the outcome if it is known.
    #[must_use]
    pub fn with_assessment(mut self, failed: &[String], assessment: Option<&Assessment>) -> Self {
        failed.clone_into(&mut self.failed);
        let Some(assessment) = assessment else { return self };
        let (outcome, median_pause) = (assessment.outcome(), assessment.median_pause());
        for client in self.clients.iter_mut().filter(|client| client.verdict != Verdict::Fails) {
            let simulated = client_outage(client, outcome, median_pause);
            // Keep an existing outage if it is worse than the effect of the simulated failure.
            client.outage = match (client.outage, simulated) {
                (None, _) => simulated,
                (Some(Outage::Broken(_)), _) | (_, None | Some(Outage::Pause(..))) => client.outage,
                (Some(_), Some(outage)) => Some(outage),
            };
        }
        let all_affected_groups_fail_over =
            outcome.groups.iter().all(|group| matches!(group.reason, Reason::TakenOver | Reason::Untouched));
        if all_affected_groups_fail_over {
            self.groups.brokers =
                self.groups.brokers.iter().map(|brokers_in_group| self.after_failover(brokers_in_group)).collect();
        }
        self
    }

    /// Returns a broker group after a failover, assuming the worst case: the failed broker was its master.
    fn after_failover(&self, brokers_in_group: &[Pod]) -> Vec<Pod> {
        let is_failed = |(index, pod): (usize, &Pod)| self.is_failed(pod, Some(self.node_index((index, pod))));
        let first_failed = brokers_in_group.iter().enumerate().position(is_failed);
        let first_running = brokers_in_group.iter().enumerate().position(|broker| !is_failed(broker));
        let role_change = |index| match (first_failed, first_running) {
            (Some(failed), Some(_)) if index == failed => Some(RoleChange::Demoted),
            (Some(_), Some(running)) if index == running => Some(RoleChange::Promoted),
            _ => None,
        };
        let brokers = brokers_in_group.iter().enumerate();
        brokers.map(|(index, pod)| Pod { role_change: role_change(index), ..pod.clone() }).collect()
    }

    /// Returns true if the Pod or its node has failed. `node` is the index of the Pod's node, if it has one.
    pub(super) fn is_failed(&self, pod: &Pod, node: Option<usize>) -> bool {
        self.failed.contains(&self.pod_name(pod)) || node.is_some_and(|node| self.is_node_failed(node))
    }

    /// Returns true if the node or its zone has failed.
    pub(super) fn is_node_failed(&self, node_index: usize) -> bool {
        self.failed.contains(&self.node_name(node_index))
            || self.zone_of(node_index).is_some_and(|zone| self.is_zone_failed(zone))
    }
}

/// Returns how a simulated failure affects this client, or `None` if the client is unaffected.
fn client_outage(client: &Client, outcome: &Outcome, median_pause: Option<u32>) -> Option<Outage> {
    let uses_proxy = client.hops.contains(&labels::PROXIES_TO_BROKERS);
    let is_cut_off = outcome.cut_off.iter().any(|cause| match cause {
        // The failed node's address is the external endpoint of a broker or of the proxies.
        CutOff::AtBrokers | CutOff::AtProxies => !client.position.is_in_cluster(),
        CutOff::NoProxy => uses_proxy,
        CutOff::NoNameServer => true,
    });
    let max_pause = outcome.pause;
    match outcome.sending {
        Sending::Stops => Some(Outage::Stops),
        Sending::GoesOn if is_cut_off => Some(Outage::CutOff),
        Sending::GoesOn if max_pause == 0 => None,
        Sending::GoesOn => Some(Outage::Pause(median_pause.map(|median| (max_pause, median)))),
    }
}
