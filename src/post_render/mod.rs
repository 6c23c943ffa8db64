//! The passes of `post-render`. Each inspects one object of third-party manifests and plans changes to it.
//!
//! A pass never guesses: it skips an object that lacks the information it needs, and the report gives the reason.
//! Passes run in the order of [`ALL`], each on the result of the previous one. Together they are idempotent.
//!
//! **Invariant:** no hardening pass restarts a broker that would lose messages.
//! [`plan()`] enforces this for all passes.

mod advertise;
mod checksum;
pub mod config;
mod config_keys;
mod disruption_budget;
mod graceful_stop;
mod images;
mod pinning;
mod placement;
mod plan;
mod ports;
mod security;
mod selector;
mod strategy;
pub(crate) mod stream;
mod target;

use crate::diagnostic::{Message, msg};
use memchr::memmem;

use crate::discovery::{DiscoveredComponent, Inventory, ObjectPath, Workload, is_rendered_by_rmq};
use crate::k8s::documents::{self, Object};

pub use checksum::Checksums;
pub use config::Config;
pub(crate) use plan::{AddedObject, ChangeValue, PlannedChange, Skipped, Steps};
pub use plan::{Effect, ObjectPlan};

/// The condition under which a pass runs.
#[derive(Clone, Copy, Debug)]
pub enum Trigger {
    /// The pass runs if the predicate returns true for the configuration.
    /// It applies to every workload whose document contains the given keyword, even if it does not run RocketMQ.
    Configured(fn(&Config) -> bool, &'static str),
    /// The pass runs if the user requests hardening, or requests the pass by name.
    Hardening,
}

/// A post-render pass: one kind of change to third-party manifests, such as adding anti-affinity.
#[derive(Debug)]
pub struct Pass {
    /// The name of the pass in the configuration and in the report.
    pub name: &'static str,
    /// The trigger that enables the pass: a configuration setting or a hardening request.
    pub trigger: Trigger,
    /// Plans what to change in an object.
    run: fn(&Context<'_>, &Object<'_>, &mut Steps),
}

/// The read-only inputs of a pass other than the current object: the configuration and the discovered components.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The user's configuration.
    pub config: &'a Config,
    /// The inventory of RocketMQ components discovered in the whole input. Empty if no hardening pass runs.
    pub inventory: &'a Inventory,
    /// The cache of the `checksum` pass.
    pub checksums: &'a Checksums,
    /// The index of the current document, as used in `found`.
    pub document: usize,
    /// The default namespace for objects without one, if known.
    pub namespace: Option<&'a str>,
}

impl<'a> Context<'a> {
    /// Returns the RocketMQ components of a workload object.
    fn components(&self, object: &Object<'_>) -> impl Iterator<Item = &'a DiscoveredComponent> {
        self.inventory.components_at(&ObjectPath { document: self.document, path: object.path.clone() })
    }

    /// Returns true if `object` is a `ConfigMap` that Reloader watches. Reloader restarts the Pods whenever it changes.
    fn is_watched_by_reloader(&self, object: &Object<'_>) -> bool {
        self.mounting_workloads(object).any(|workload| workload.is_reloaded)
    }

    /// Returns the reason why a restart would lose data, or `None` if a restart is safe.
    /// `object` is the workload itself, or a `ConfigMap` that workloads mount.
    fn restart_risk(&self, object: &Object<'_>) -> Option<Message> {
        if let Some(component) = self.components(object).next() {
            let data_loss_risk = &self.inventory.workload(component)?.loss;
            return data_loss_risk.clone();
        }
        self.mounting_workloads(object).find_map(|workload| {
            let data_loss_risk = workload.loss.as_ref()?;
            Some(msg!("{} mounts it, and {}", workload.identity, data_loss_risk))
        })
    }

    /// Returns the workloads whose Pods mount an object.
    fn mounting_workloads(&self, object: &Object<'_>) -> impl Iterator<Item = &'a Workload> {
        let map = object.identity.is_kind("", "ConfigMap").then_some(&object.identity);
        let inventory = self.inventory;
        map.into_iter().flat_map(move |map| inventory.mounting(map))
    }
}

/// The name of the pass that adds Pod anti-affinity.
pub(crate) const PLACEMENT: &str = placement::PASS.name;

/// Every pass, in the order in which they run.
pub const ALL: &[&Pass] = &[
    &images::PASS,
    &placement::PASS,
    &disruption_budget::PASS,
    &graceful_stop::PASS,
    &security::PASS,
    &advertise::PASS,
    &ports::PASS,
    &config_keys::PASS,
    &checksum::PASS,
];

/// Returns the passes that the configuration enables, in order.
pub fn enabled(config: &Config) -> Vec<&'static Pass> {
    ALL.iter().copied().filter(|pass| pass.is_enabled(config)).collect()
}

/// Returns true if these passes may change a document that is unrelated to RocketMQ. Only a configured pass, such as
/// `images`, can do that, and only if the document contains the keyword of the pass's trigger.
pub(crate) fn may_change(passes: &[&'static Pass], document: &str) -> bool {
    let has_keyword = |pass: &&'static Pass| match pass.trigger {
        Trigger::Configured(_, keyword) => memmem::find(document.as_bytes(), keyword.as_bytes()).is_some(),
        Trigger::Hardening => false,
    };
    passes.iter().any(has_keyword) && !documents::is_crd(document)
}

/// Plans all changes of these passes to an object. Hardening passes leave out objects that `rmq` rendered itself,
/// and drop their changes if the resulting restart could lose data.
pub fn plan(passes: &[&'static Pass], context: &Context<'_>, object: &Object<'_>) -> ObjectPlan {
    let mut plan = ObjectPlan::default();
    let is_from_rmq = is_rendered_by_rmq(object.node);
    for pass in passes {
        let is_hardening = pass.trigger.is_hardening();
        if is_hardening && is_from_rmq {
            continue;
        }
        plan.run(pass.name, object, |object, steps| {
            (pass.run)(context, object, steps);
            if is_hardening {
                steps.mark_restart_if(|| context.is_watched_by_reloader(object));
                steps.skip_risky_restart(object.node, || context.restart_risk(object));
                strategy::prevent_concurrent_store_use(context, object, steps);
            }
        });
    }
    plan
}

impl Trigger {
    /// Returns true for a hardening pass, which runs only on request.
    pub fn is_hardening(self) -> bool {
        matches!(self, Self::Hardening)
    }
}

impl Pass {
    fn is_enabled(&self, config: &Config) -> bool {
        match self.trigger {
            Trigger::Configured(is_enabled, _) => is_enabled(config),
            Trigger::Hardening => config.harden || config.passes.iter().any(|name| name == self.name),
        }
    }
}
