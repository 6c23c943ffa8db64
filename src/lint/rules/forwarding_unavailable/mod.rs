//! `broker.rollout.forward` in a cluster that cannot forward requests.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 418, name: "forwarding-unavailable" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "other charts have no agent")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(forward) = cluster.brokers.forward.as_ref().filter(|forward| forward.value) else { return };
    let needed_replicas = cluster.replicas_for_forwarding();
    let (finding, remedy) = if *cluster.mode != Mode::Controller {
        let message =
            msg!("`broker.rollout.forward` needs controllers, and `mode: {}` has none", cluster.mode.as_str());
        (forward.error(CODE, message), "mode: controller".to_owned())
    } else if !cluster.has_agent() {
        let message = msg!("`broker.rollout.forward` needs the agent, but `agent.enabled` is false");
        (forward.error(CODE, message), "agent.enabled: true".to_owned())
    } else if !cluster.forwards() {
        let message = msg!(
            "forwarding is not tested with RocketMQ {}, so the brokers run without it",
            cluster.version.to_string()
        );
        (forward.warning(CODE, message), "version: 5.5.0".to_owned())
    } else if *cluster.brokers.replicas < needed_replicas {
        let message = msg!("forwarding cannot hide a restart: too few brokers remain to accept messages");
        (forward.warning(CODE, message), format!("broker.replicas: {needed_replicas}"))
    } else {
        return;
    };
    diagnostics.push(finding.help(msg!("set `{}`, or `{}`", Edit::set("broker.rollout.forward", false), remedy)));
}
