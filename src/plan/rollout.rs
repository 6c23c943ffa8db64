//! Predicts what clients experience while the Pods of servers are replaced.
//!
//! All workloads are assumed to roll out at the same time, each with its own update strategy and new replica count.

use serde_json::Value;

use super::collector::{EffectCollector, Rank};
use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::diff::Change;
use super::json::{self, Lookup};
use super::outage::{PodCount, RolloutOutage};
use super::side::label;
use super::verdict::unknown;
use super::{Effect, Severity, forwarding};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::Workload;
use crate::survival::Reason;

/// How a workload replaces its Pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Strategy {
    /// Pods are replaced only when they are deleted, as with `OnDelete` or a paused rollout.
    Manual,
    /// The workload stops up to `unavailable` Pods at once, and does not update the ordinals below `partition`.
    /// With 0 unavailable, a new Pod starts before an old one stops.
    Rolling { partition: u32, unavailable: u32 },
}

impl Strategy {
    /// Reads the update strategy from the manifest of a workload that has `replicas` Pods.
    pub(super) fn new(workload: &Value, replicas: u32) -> Self {
        let is_deployment = workload.at("kind") == "Deployment";
        let strategy = workload.at(if is_deployment { "spec.strategy" } else { "spec.updateStrategy" });
        let partition = json::to_u32(strategy.at("rollingUpdate.partition")).unwrap_or(0);
        // Kubernetes always rounds `maxSurge` up, but `maxUnavailable` only for a DaemonSet.
        let rounds_up = workload.at("kind") == "DaemonSet";
        let max_unavailable =
            json::resolve_int_or_percent(strategy.at("rollingUpdate.maxUnavailable"), replicas, rounds_up);
        let has_surge = json::resolve_int_or_percent(strategy.at("rollingUpdate.maxSurge"), replicas, true)
            .map_or(is_deployment, |surge| surge > 0);
        let is_paused = workload.at("spec.paused") == true;
        let partition_excludes_all_pods = partition > 0 && partition >= replicas;
        if is_paused || partition_excludes_all_pods || strategy.text("type") == Some("OnDelete") {
            return Self::Manual;
        }
        if strategy.text("type") == Some("Recreate") {
            return Self::Rolling { partition, unavailable: replicas };
        }
        // The default is 25% for a Deployment, and otherwise one Pod. Without surge, at least one Pod must stop.
        let default_unavailable = if is_deployment { replicas / 4 } else { 1 };
        let configured = max_unavailable.unwrap_or(default_unavailable);
        let unavailable = if has_surge { configured } else { configured.max(1) };
        Self::Rolling { partition, unavailable }
    }

    /// Returns true if some Pods keep the old template.
    pub(super) fn is_partial(self) -> bool {
        matches!(self, Self::Rolling { partition: 1.., .. })
    }

    /// Returns how many Pods the strategy stops at once; 0 for `Manual`.
    pub(super) fn max_unavailable(self) -> u32 {
        if let Self::Rolling { unavailable, .. } = self { unavailable } else { 0 }
    }
}

/// A workload whose Pods are replaced.
pub(super) struct Rollout<'a> {
    old: &'a Workload,
    pub(super) new: &'a Workload,
    strategy: Strategy,
    /// The changes that cause the restart, as lines for the plan.
    changes: Vec<String>,
    /// True if the RocketMQ version changes, in either direction.
    is_upgrade: bool,
    /// Warnings about what can stall the rollout, such as an image that cannot be pulled.
    stall_warnings: Vec<Message>,
    /// True if the old and new brokers both match the configuration of the failover benchmark in docs/measurements.md.
    is_measured: bool,
    /// True if the stopping masters forward requests.
    forwards: bool,
    /// For brokers with failover: the effect on default clients, and the duration.
    restart_notes: Vec<Message>,
}

impl<'a> Rollout<'a> {
    /// Creates a rollout. `template_changes` are the changed fields of the Pod template, and `changes` are the lines
    /// that the plan prints as the reasons for the restart.
    pub(super) fn new(
        pair: &ObjectPair<'_>,
        [old, new]: [&'a Workload; 2],
        strategy: Strategy,
        template_changes: &[&Change<'_>],
        changes: Vec<String>,
    ) -> Self {
        let [old_version, new_version] = pair.versions();
        let is_measured =
            pair.is_rendered_by_rmq() && matches_failover_benchmark(&pair.old) && matches_failover_benchmark(&pair.new);
        let has_new_image = template_changes.iter().any(|change| change.path().last() == Some(&"image"));
        let requests_more = template_changes
            .iter()
            .any(|change| change.path().contains(&"requests") && (change.is_increased() || change.is_addition()));
        let stall_warnings = [
            has_new_image.then(|| msg!("The rollout stalls at the first Pod if the image cannot be pulled")),
            requests_more
                .then(|| msg!("The rollout stalls at the first Pod if no node can satisfy the new resource requests")),
        ];
        let is_sequential = strategy == Strategy::Rolling { partition: 0, unavailable: 1 };
        let mut restart_notes = vec![forwarding::describe_default_clients(pair)];
        restart_notes.extend(forwarding::describe_duration(pair, new).filter(|_| is_sequential));
        Self {
            old,
            new,
            strategy,
            changes,
            is_upgrade: old_version != new_version,
            stall_warnings: stall_warnings.into_iter().flatten().collect(),
            is_measured,
            forwards: forwarding::is_effective(&pair.old),
            restart_notes,
        }
    }

    /// Returns the lowest ordinal that is replaced, and the number of Pods that stop at once.
    pub(super) fn batch(&self) -> (u32, u32) {
        let Strategy::Rolling { partition, unavailable } = self.strategy else { return (0, 0) };
        (partition, unavailable.min(self.old.count().min(self.new.count()).saturating_sub(partition)))
    }
}

/// Returns true if a broker workload has the configuration of the failover benchmark in docs/measurements.md.
fn matches_failover_benchmark(resource: &ObjectVersion<'_>) -> bool {
    let Some(workload) = resource.component(Role::Broker).and(resource.workload()) else { return false };
    let containers = resource.value.pod_spec().items("containers");
    let has_arg = |field: &str, arg: &str| {
        containers.iter().any(|container| container.items(field).iter().any(|item| item == arg))
    };
    let analysis = &resource.side.analysis;
    let group = analysis.group_of_pod(workload, &workload.pod_name(0));
    // The benchmark ran without TLS, which slows down a switchover.
    analysis.is_measured
        && has_arg("lifecycle.preStop.exec.command", "hand-over")
        && has_arg("args", "-Dtls.server.mode=disabled")
        && group.is_some_and(|(_, group)| group.quorum == 2)
}

impl RolloutOutage<'_> {
    /// Returns the effect of one broker rollout on producers. `show_measured_pause` lets the message quote the
    /// benchmark. If masters fail over, the rollout's notes are added to `help`. `None` is an unknown effect.
    fn assess_broker_restart(
        &self,
        rollout: &Rollout<'_>,
        show_measured_pause: bool,
        help: &mut Vec<Message>,
    ) -> Option<(Severity, Message)> {
        let new = rollout.new;
        if rollout.strategy.max_unavailable() == 0 {
            return Some(assess_broker_surge(self.comparison, new));
        }
        let groups: Option<Vec<_>> = (0..new.pods())
            .map(|ordinal| self.comparison.new.analysis.group_of_pod(new, &new.pod_name(ordinal)))
            .collect();
        let Some(groups) = groups else {
            let stops_all = self.pods(new.identity.namespace.as_ref(), Role::Broker).running == 0;
            return stops_all.then(|| (Severity::Outage, msg!("Producers cannot send while brokers restart")));
        };
        let has_unready = groups.iter().any(|(index, _)| self.impacts.get(index).is_some_and(|impact| impact.down > 0));
        if let Some(reason) =
            groups.iter().map(|(index, group)| self.reason(*index, group)).find(|reason| !reason.keeps_sending())
        {
            return Some(self.assess_unwritable_groups(rollout, reason, has_unready));
        }
        let (_, at_once) = rollout.batch();
        let show_measured_pause = show_measured_pause && at_once == 1 && !has_unready;
        let has_failover = groups.iter().all(|(_, group)| group.has_failover());
        if has_failover {
            help.extend_from_slice(&rollout.restart_notes);
        }
        let message = if !has_failover {
            msg!("Broker replicas restart; their master keeps accepting messages")
        } else if show_measured_pause && rollout.forwards {
            msg!(
                "Brokers restart one at a time. A stopping master forwards requests, so clients with default settings \
                 pause for about 2 s, and their sends succeed"
            )
        } else if show_measured_pause && rollout.is_measured {
            msg!(
                "Brokers restart one at a time. Producers pause when the master restarts: about 2 s, \
                 sometimes up to 14 s, with the recommended client settings"
            )
        } else {
            msg!(
                "Brokers restart in a rolling update. Producers pause when the master restarts; the pause was not \
                 measured for this configuration"
            )
        };
        Some((Severity::Restart, message))
    }

    /// Returns the effect on producers of a rollout during which some of its broker groups accept no messages.
    fn assess_unwritable_groups(
        &self,
        rollout: &Rollout<'_>,
        reason: Reason,
        has_unready: bool,
    ) -> (Severity, Message) {
        let has_writable_group = self.writable_namespaces.contains(&rollout.new.identity.namespace.as_ref());
        if has_writable_group {
            let message = msg!(
                "These broker groups accept no messages while their brokers restart; producers use other groups \
                 that have the topic"
            );
            return (Severity::Restart, message);
        }
        let message = if reason == Reason::NoElection {
            msg!("Producers cannot send while a master restarts: too few controllers are available to elect another")
        } else if reason == Reason::NoNameServer {
            msg!("Producers cannot send while a master restarts: no name server is available to announce another")
        } else if has_unready {
            msg!(
                "Producers cannot send while brokers restart, because some are already unready. Wait until all \
                 are ready"
            )
        } else {
            msg!("Producers cannot send while brokers restart")
        };
        (Severity::Outage, message)
    }

    /// Returns the effect of restarting name servers or controllers. Any other role is treated as a proxy.
    fn assess_non_broker_restart(&self, namespace: Option<&String>, role: Role) -> (Severity, Message) {
        let PodCount { total, running } = self.pods(namespace, role);
        match role {
            Role::NameServer if running == 0 => (
                Severity::Restart,
                msg!(
                    "No name server is available during the restart: running clients use their cached routes, and new \
                     clients must wait"
                ),
            ),
            Role::NameServer if total == 1 => (
                Severity::Restart,
                msg!(
                    "The only name server is replaced: new clients find no routes for up to 30 s, until brokers register"
                ),
            ),
            Role::NameServer => {
                (Severity::Restart, msg!("Name servers restart in a rolling update; clients use the others meanwhile"))
            }
            Role::Controller if running <= total / 2 => (
                Severity::Restart,
                msg!("Controllers restart and lose their quorum: no failover is possible meanwhile"),
            ),
            Role::Controller => {
                (Severity::Restart, msg!("Controllers restart in a rolling update; brokers keep running"))
            }
            _ if running == 0 => {
                (Severity::Outage, msg!("No proxy is available during the restart, so proxy clients must wait"))
            }
            _ => (Severity::Restart, msg!("Proxies restart in a rolling update; their clients reconnect")),
        }
    }
}

/// Assesses a rollout that starts a new broker before it stops the old one.
fn assess_broker_surge(comparison: &Comparison<'_>, workload: &Workload) -> (Severity, Message) {
    let shares_store = comparison
        .new
        .component(workload, Role::Broker)
        .is_some_and(|component| !comparison.new.inventory.persistent_directories(component, 0).is_empty());
    if shares_store {
        return (
            Severity::Outage,
            msg!(
                "The rollout stalls: the new broker starts before the old one stops, and cannot mount the volume or \
                 lock the message store"
            ),
        );
    }
    (
        Severity::Outage,
        msg!("Old and new brokers run at the same time, and messages sent to an old one may never be consumed"),
    )
}

/// Reports the effect of each rollout on clients.
/// Call this after all other checks, because the measured failover pause is shown only if no other change can prolong
/// the pause.
pub(super) fn assess(comparison: &Comparison<'_>, rollouts: &[Rollout<'_>], collector: &mut EffectCollector) {
    let outage = RolloutOutage::new(comparison, rollouts);
    let is_routine = collector.result.not_assessed.is_empty()
        && collector.worst_severity().is_none_or(|worst| worst < Severity::Clients);
    for rollout in rollouts.iter().filter(|rollout| rollout.old.count() > 0 && rollout.new.count() > 0) {
        let roles = [Role::Broker, Role::Proxy, Role::NameServer, Role::Controller];
        let Some(role) = roles.into_iter().find(|role| comparison.new.component(rollout.new, *role).is_some()) else {
            continue;
        };
        let mut help = rollout.stall_warnings.clone();
        let (identity, namespace) = (&rollout.new.identity, rollout.new.identity.namespace.as_ref());
        let object = label(&identity.kind, &identity.name);
        let controllers = outage.pods(namespace, Role::Controller);
        let show_measured_pause = is_routine
            && controllers.running == controllers.total
            && outage.pods(namespace, Role::NameServer).running > 0;
        let (severity, message) = if role != Role::Broker {
            outage.assess_non_broker_restart(namespace, role)
        } else if let Some(known) = outage.assess_broker_restart(rollout, show_measured_pause, &mut help) {
            known
        } else {
            let reason = msg!("the manifests do not show whether other brokers accept messages meanwhile");
            collector.record(&object, String::new(), unknown(reason));
            (Severity::Restart, msg!("Brokers restart"))
        };
        let mut effect = Effect::new(severity, message).with_changes(rollout.changes.clone());
        effect.help = help;
        effect.guide = (rollout.is_upgrade && role == Role::Broker).then_some("upgrade.md");
        let rank = if role == Role::Broker { Rank::BrokerRollout } else { Rank::Routine };
        collector.add(rank, &object, effect);
    }
}
