//! Predicts what a change does to a running cluster, from the manifests before and after it.
//!
//! 1. `side` reads the old and the new manifests (the two sides), and `comparison` pairs their objects.
//! 2. `diff` lists the changed fields of each pair, as server-side apply would.
//! 3. The rules in `objects`, `workload` and `config` give each change a verdict: harmful, harmless or not assessed.
//! 4. `access` compares who can do what, before and after the change.
//! 5. `rollout` and `routing` assess the transition, and `outcome` and `retention` report what is worse afterwards.
//!
//! **Invariant:** a change is harmless only if a rule says so. A change that no rule matches is "not assessed".

mod accept;
mod access;
mod acl_sync;
mod admission;
mod agent;
mod analysis;
mod autoscaling;
mod collector;
mod comparison;
mod config;
mod defaults;
mod diff;
mod expansion;
mod findings;
mod forwarding;
mod input;
mod json;
mod live;
mod members;
mod mesh;
mod objects;
mod outage;
mod outcome;
mod rebuild;
mod rejection;
mod related;
mod retention;
mod rollout;
mod routing;
mod secrets_job;
mod security;
mod side;
mod state;
mod topics;
#[cfg(feature = "cli")]
mod tracking;
mod transition;
mod values_findings;
mod verdict;
mod workload;

use std::collections::BTreeSet;

use serde::Serialize;

use crate::diagnostic::Message;
use crate::macros::string_enum;

pub use access::{AccessChange, Direction};
use collector::EffectCollector;
use comparison::Comparison;
pub(crate) use retention::Traffic;
pub use side::Side;
#[cfg(feature = "cli")]
pub(crate) use tracking::check_label_tracking;

string_enum! {
    /// How harmful an effect is, in ascending order.
    Severity {
        /// Clients are not affected.
        Minor = "minor",
        /// Objects are left behind, or the change takes effect later or never.
        Orphaned = "orphaned",
        /// Some clients must be reconfigured.
        Clients = "clients",
        /// Servers restart, or the cluster tolerates fewer failures.
        Restart = "restart",
        /// Clients cannot send or connect. Also used when a protection is weakened, or a right is lost.
        Outage = "outage",
        /// The API server rejects the change.
        Rejected = "rejected",
        /// Stored messages can no longer be consumed.
        Unreadable = "unreadable",
        /// Messages are lost.
        Loss = "loss",
    }
}

/// One consequence of a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Effect {
    /// How harmful the effect is.
    pub severity: Severity,
    /// The description of the effect.
    pub message: Message,
    /// The affected objects.
    pub objects: Vec<String>,
    /// The changed fields that cause the effect.
    pub changes: Vec<String>,
    /// Advice on how to avoid or handle the effect.
    pub(crate) help: Vec<Message>,
    /// The file name of the procedure in docs/guides.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guide: Option<&'static str>,
    /// The names that accept the effect, if all are accepted. Empty if it cannot be accepted.
    pub accept: Vec<String>,
}

/// The consequences of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Plan {
    /// The known effects, worst first.
    pub effects: Vec<Effect>,
    /// The rights that are gained or lost. Each is also listed under an effect.
    pub access: Vec<AccessChange>,
    /// The names of the accepted changes.
    pub accepted: BTreeSet<String>,
    /// The names of the changes that fail [`Plan::check`].
    pub failing: BTreeSet<String>,
    /// True if a change fails [`Plan::check`] and cannot be accepted.
    #[serde(skip)]
    pub(crate) is_blocked: bool,
    /// The number of changed objects that are not listed in any effect.
    pub changed: usize,
    /// How many objects are new.
    pub added: usize,
    /// How many objects are unchanged.
    pub(crate) same: usize,
    /// The changes whose effect could not be assessed. If there are any, `effects` may be incomplete.
    pub not_assessed: Vec<ChangeNote>,
    /// The changes that are known to have no effect, apart from a restart that [`Plan::effects`] reports.
    pub harmless: Vec<ChangeNote>,
    /// The RocketMQ workloads whose Pods are replaced.
    pub restarts: Vec<String>,
    /// How many changed, added or removed objects are unrelated to RocketMQ.
    pub unrelated: usize,
    /// The kinds that were not compared, because the live objects omit them. The new objects of these kinds are
    /// harmless regardless of their old state.
    pub not_compared: Vec<String>,
    /// The index of a second effect to show in the summary line. Set only if the first effect is a routine restart.
    #[serde(skip)]
    pub(crate) notable: Option<usize>,
    /// For each effect, the changes that the text lists: a restart omits those that are listed elsewhere.
    #[serde(skip)]
    pub(crate) printed_changes: Vec<Vec<String>>,
}

/// A change without a known effect: either harmless or not assessed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChangeNote {
    /// The kind and name of the object; empty if the note is about the whole cluster.
    pub object: String,
    /// The changed field; empty if the note is about the whole object.
    pub change: String,
    /// Why the change is harmless, or what its effect depends on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<Message>,
    /// The name that accepts the change. Empty if it is harmless, or cannot be accepted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accept: Vec<String>,
}

impl Plan {
    /// Marks the checks as not assessed that need these resources, which the user may not list. Other resources are
    /// not assessed as soon as the new manifests contain them.
    #[cfg(feature = "cli")]
    pub(crate) fn add_denied_kinds(&mut self, resources: &[String]) {
        let starts_pods = !self.restarts.is_empty() || self.added > 0 || !self.effects.is_empty();
        for resource in resources {
            let is_needed = match resource.split('.').next().unwrap_or_default() {
                "deployments" | "services" | "configmaps" | "networkpolicies" => true,
                "resourcequotas" | "limitranges" | "pods" | "persistentvolumeclaims" => starts_pods,
                _ => false,
            };
            if is_needed {
                let reason = crate::diagnostic::msg!("the checks that need {}, which you may not list", resource);
                self.not_assessed.push(ChangeNote {
                    object: String::new(),
                    change: String::new(),
                    reason: Some(reason),
                    accept: Vec::new(),
                });
            }
        }
    }
}

/// Compares the current state of a cluster with its desired state.
pub fn assess(old: &Side<'_>, new: &Side<'_>) -> Plan {
    let affected_live_objects = old.restricted_to(new);
    let comparison = Comparison::new(affected_live_objects.as_ref().unwrap_or(old), new);
    let mut collector = EffectCollector::default();
    let mut transition = workload::assess(&comparison, &mut collector);
    routing::assess(&comparison, &mut transition, &mut collector);
    objects::assess(&comparison, &mut transition, &mut collector);
    access::assess(&comparison, &mut collector);
    topics::assess(&comparison, &mut collector);
    retention::assess(&comparison, &mut collector);
    admission::assess(&comparison, &transition, &mut collector);
    // Skip the regression checks if nothing changed: live objects and their source manifests can lint differently.
    if collector.has_differences() {
        outcome::assess(&comparison, &transition, &mut collector);
    }
    values_findings::assess(&comparison, &mut collector);
    rollout::assess(&comparison, &transition.rollouts, &mut collector);
    collector.into_plan()
}
