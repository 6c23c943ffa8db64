//! Replicas of one broker group, or controllers, that can share a node: one node failure can lose the quorum.
//!
//! Sources:
//! - openmessaging/dledger, `MemberState.java`, lines 209-211: the quorum.
//! - Kubernetes documentation, "Assigning Pods to Nodes".

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::Role;
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, Message, msg};
use crate::discovery::Workload;
use crate::values::{AntiAffinity, Mode};
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 309, name: "shared-node" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[Check::Workload(check_operator_brokers), Check::Server(&[Role::Controller], check_controllers)],
    suppresses: &[],
};

/// Reports replicated broker groups without required anti-affinity.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let input_kind = model.source;
    for brokers in &model.brokers {
        let (Ok(anti_affinity), Ok(replicas)) = (&brokers.anti_affinity, &brokers.replicas) else { continue };
        // A group that is spread over several workloads is reported once, at the workload of its master.
        let is_reported_elsewhere =
            input_kind == ModelSource::Manifests && brokers.known_pod_groups().is_ok_and(<[_]>::is_empty);
        if **anti_affinity == AntiAffinity::Required || **replicas < 2 || is_reported_elsewhere {
            continue;
        }
        diagnostics.push(
            anti_affinity
                .warning(CODE, "replicas of one broker group may run on the same node")
                .note(if brokers.has_mode(Mode::Dledger) || brokers.has_mode(Mode::Controller) {
                    "if that node fails, the group can lose its quorum and stop accepting messages"
                } else {
                    "if that node fails, several replicas are lost at once"
                })
                .help(input_kind.select_message(
                    anti_affinity_help(model.nodes.len() >= **replicas as usize),
                    "if there is a node for each replica, add a required Pod anti-affinity on kubernetes.io/hostname; \
                     `rmq post-render --harden` adds it unless the Pods are pinned to one node",
                )),
        );
    }
}

/// Returns the help text for values files. With too few nodes, required anti-affinity would leave a replica Pending.
fn anti_affinity_help(has_enough_nodes: bool) -> Message {
    if has_enough_nodes {
        msg!("set `{}`", Edit::set("broker.antiAffinity", "required"))
    } else {
        msg!("if each replica can have its own node, set `broker.antiAffinity: required`")
    }
}

/// Reports a `Broker` resource of the RocketMQ Operator whose replicas can run on the same node.
fn check_operator_brokers(_: &LintContext<'_>, workload: &Workload, object: &Node) -> Option<Diagnostic> {
    let operator_managed = workload.operated.as_ref()?;
    if operator_managed.role != Role::Broker || operator_managed.replicas == 0 {
        return None;
    }
    let spec = object.get("spec")?;
    let has_anti_affinity = spec.get("affinity").is_some_and(|rules| rules.get("podAntiAffinity").is_some());
    // On the host network, port conflicts keep the replicas on different nodes.
    if has_anti_affinity || workload.is_on_host_network {
        return None;
    }
    let location = spec.get("replicaPerGroup")?.location;
    let help = "add `affinity.podAntiAffinity` on `kubernetes.io/hostname` for Pods labelled `app: broker`";
    Some(Diagnostic::warning(CODE, "replicas of one broker group may run on the same node").at(location).help(help))
}

/// Reports three or more controllers that no scheduling rule spreads across nodes. `raft-group-size` reports smaller
/// counts.
fn check_controllers(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let workload = server.workload;
    let is_spread = workload.has_any_anti_affinity(workload)
        || workload.is_on_host_network
        || server.pod.get("topologySpreadConstraints").is_some();
    if is_spread || server.is_rendered_by_rmq() {
        return None;
    }
    let count = workload.replicas.as_ref().filter(|count| count.value > 2)?;
    let message = "controllers have no Pod anti-affinity: one node failure can lose the quorum and block failover";
    Some(count.warning(CODE, message).help("add a Pod anti-affinity on `kubernetes.io/hostname`"))
}
