//! Assesses the changes that `agent.enabled` makes to the Pods of a server.

use serde_json::Value;

use super::Context;
use crate::cluster::naming::{AGENT_DIR, NO_AGENT_ANNOTATION};
use crate::cluster::{Role, scripts};
use crate::diagnostic::msg;
use crate::discovery::agent;
use crate::plan::Severity;
use crate::plan::comparison::ObjectPair;
use crate::plan::diff::Change;
use crate::plan::verdict::{Verdict, harmful};
use crate::rocketmq::Version;

pub(super) fn is_switched(context: &Context<'_>) -> bool {
    let ObjectPair { old, new, .. } = context.pair;
    context.pair.is_rendered_by_rmq()
        && old.side.inventory.is_agent_disabled(context.old) != new.side.inventory.is_agent_disabled(context.new)
}

/// Returns `None` unless the switch explains the change. `path` is relative to the Pod template.
pub(super) fn assess_change(context: &Context<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    if !is_switched(context) {
        return None;
    }
    let is_explained = match path {
        ["metadata", "annotations", NO_AGENT_ANNOTATION] if change.is_addition() => {
            return Some(assess_disabled(context));
        }
        ["metadata", "annotations", NO_AGENT_ANNOTATION] => {
            return Some(Verdict::Harmless("the agent makes failovers faster and safer"));
        }
        ["spec", "containers", "coordinator" | "rmq-coordinator"] | ["spec", "initContainers", "wait-for-broker"] => {
            true
        }
        ["spec", "containers", _, "args", option] => agent::jvm_option(option).is_some(),
        ["spec", "containers", _, "volumeMounts", directory] => directory.starts_with(AGENT_DIR),
        ["spec", "containers", .., "exec", "command"] => is_own_command(change.old) && is_own_command(change.new),
        ["spec", "containers", .., "tcpSocket", "port"] => {
            let inventory = &context.pair.new.side.inventory;
            let mut ports =
                context.pair.new.components().filter_map(|server| inventory.listen_ports(server, 0)).flatten();
            change.is_removal() || ports.any(|(_, port)| *change.new == port)
        }
        _ => false,
    };
    is_explained.then_some(Verdict::Covered)
}

/// Returns true if the command of a probe or hook is absent, or is one that `rmq` renders.
fn is_own_command(command: &Value) -> bool {
    match command.as_array().map(Vec::as_slice) {
        Some([_, script, argument]) => {
            script.as_str().and_then(agent::mounted_file_name) == Some("probe.sh")
                || argument == scripts::BROKER_PORT_PROBE
        }
        other => other.is_none(),
    }
}

fn assess_disabled(context: &Context<'_>) -> Verdict {
    if context.pair.new.component(Role::Broker).is_none() {
        return harmful(
            Severity::Orphaned,
            msg!("Without the agent, {} (RMQ417)", msg!("proxies are ready before they have routes")),
        );
    }
    let [_, version] = context.pair.versions();
    let group = context.pair.new.side.analysis.group_of_pod(context.new, &context.new.pod_name(0));
    let has_failover = group.is_none_or(|(_, group)| group.has_failover());
    let mut consequences = if has_failover {
        msg!(
            "{}; {}",
            msg!("a failover can lose acknowledged messages and retries"),
            msg!("restarts and node failures pause producers for longer")
        )
    } else {
        msg!("a replica is ready before it replicates")
    };
    if version.is_none_or(Version::replicas_miss_consumer_offsets) {
        let offsets = msg!("replicas get no consumer offsets, so consumers can receive all messages again");
        consequences = msg!("{}; {}", consequences, offsets);
    }
    harmful(
        if has_failover { Severity::Loss } else { Severity::Restart },
        msg!("Without the agent, {} (RMQ417)", consequences),
    )
}
