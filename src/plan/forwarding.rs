//! What `broker.rollout.forward` changes about a rolling restart of brokers.

use super::comparison::{ObjectPair, ObjectVersion};
use super::json::{self, Lookup};
use crate::diagnostic::{Message, msg};
use crate::discovery::{Workload, agent};

/// The typical time from a broker's SIGTERM until its replacement is ready.
const RESTART_SECONDS: u32 = 30;

/// A rolling update typically stops a master twice, and each forwards requests for about a minute.
const FORWARDING_SECONDS: u32 = 120;

/// The shortest grace period with which forwarding was tested. The preStop hook alone can take 135 s.
const GRACE_PERIOD_SECONDS: u32 = 210;

/// Returns true if the workload's brokers forward requests, and their grace period lets them finish.
pub(super) fn is_effective(resource: &ObjectVersion<'_>) -> bool {
    let pod = resource.value.pod_spec();
    let has_time =
        json::to_u32(pod.at("terminationGracePeriodSeconds")).is_some_and(|seconds| seconds >= GRACE_PERIOD_SECONDS);
    has_time
        && pod.items("containers").iter().any(|container| {
            let mut arguments = container.items("args").iter().filter_map(|argument| argument.as_str());
            arguments
                .any(|argument| agent::jvm_option(argument).is_some() && agent::strip_forwarding(argument).is_some())
                && container.items("lifecycle.preStop.exec.command").iter().any(|word| word == "hand-over")
        })
}

/// Returns what a restart with failover does to default clients. The stopping Pods run the old template.
pub(super) fn describe_default_clients(pair: &ObjectPair<'_>) -> Message {
    if is_effective(&pair.old) {
        msg!("Sends can still fail if a switchover takes 3 s, for example while the controllers elect a leader")
    } else if is_effective(&pair.new) {
        msg!("Clients with default settings fail for up to 30 s: forwarding protects only later restarts")
    } else if pair.is_rendered_by_rmq() {
        msg!("Clients with default settings fail for up to 30 s; in controller mode, see `broker.rollout.forward`")
    } else {
        msg!("Clients with default settings fail for up to 30 s, until they refresh their routes")
    }
}

/// Estimates the duration of a rolling update that replaces all Pods one at a time. Other charts have unknown probes.
pub(super) fn describe_duration(pair: &ObjectPair<'_>, workload: &Workload) -> Option<Message> {
    let min_ready = json::to_u32(pair.new.value.at("spec.minReadySeconds")).unwrap_or(0);
    let forwarding = if is_effective(&pair.old) { FORWARDING_SECONDS } else { 0 };
    let seconds = workload.count().saturating_mul(min_ready.saturating_add(RESTART_SECONDS)).saturating_add(forwarding);
    pair.is_rendered_by_rmq().then(|| {
        msg!("The rollout takes about {} min, if a broker restarts in {} s", seconds.div_ceil(60), RESTART_SECONDS)
    })
}
