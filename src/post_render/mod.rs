//! Changes to the manifests of anyone: each pass looks at one object and plans what to change in it.
//!
//! A pass never guesses: where an object does not tell enough it is left alone, and the report says why. Passes run in
//! the order of [`ALL`], each on what the one before made of the object; all of them twice are the same as once.
//!
//! **Invariant:** no hardening pass restarts a broker that loses messages by it; [`plan()`] sees to that for all of them.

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
mod pod;
mod ports;
mod security;
mod selector;
mod strategy;
mod subject;

use crate::diagnostic::{Sentence, say};
use memchr::memmem;

use crate::analysis::discovery::{Found, Part, Place, Workload, is_rendered};
use crate::k8s::documents::{self, Object};

pub use checksum::Checksums;
pub use config::Config;
pub use plan::{Added, Effect, Left, Plan, Planned, Steps};

/// When a pass runs.
#[derive(Clone, Copy, Debug)]
pub enum Extent {
    /// When the configuration holds something for it; on workloads of anyone, whose documents hold this word.
    Configured(fn(&Config) -> bool, &'static str),
    /// When the caller asks for hardening, or for it by name.
    Hardening,
}

/// One pass.
#[derive(Debug)]
pub struct Pass {
    /// Its name, as the configuration and the report call it.
    pub name: &'static str,
    /// What it does, in one line.
    pub about: &'static str,
    /// When it runs.
    pub extent: Extent,
    /// Plans what to change in an object.
    run: fn(&Context<'_>, &Object<'_>, &mut Steps),
}

/// What passes know beside the object in front of them.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// What the user configured.
    pub config: &'a Config,
    /// What there is of RocketMQ in the whole stream; without hardening passes it is empty.
    pub found: &'a Found,
    /// What `checksum` has worked out so far.
    pub checksums: &'a Checksums,
    /// The number of the document in front of them, as `found` counts.
    pub document: usize,
    /// The Kubernetes namespace of objects that name none, if the caller knows it.
    pub namespace: Option<&'a str>,
}

impl<'a> Context<'a> {
    /// Returns the parts of RocketMQ whose Pods an object makes.
    fn parts(&self, object: &Object<'_>) -> impl Iterator<Item = &'a Part> {
        self.found.parts_at(&Place { document: self.document, path: object.path.clone() })
    }

    /// Returns true for a `ConfigMap` whose every change restarts Pods.
    fn is_watched(&self, object: &Object<'_>) -> bool {
        self.readers(object).any(|reader| reader.is_reloaded)
    }

    /// Returns why the Pods that an object makes, or that mount it, must not restart, as a clause.
    fn loss(&self, object: &Object<'_>) -> Option<Sentence> {
        if let Some(part) = self.parts(object).next() {
            return self.found.workload(part)?.loss.clone();
        }
        self.readers(object)
            .find_map(|reader| Some(say!("{} mounts it, and {}", reader.identity, reader.loss.as_ref()?)))
    }

    /// Returns the workloads whose Pods mount an object.
    fn readers(&self, object: &Object<'_>) -> impl Iterator<Item = &'a Workload> {
        let map = object.identity.is_kind("", "ConfigMap").then_some(&object.identity);
        let found = self.found;
        map.into_iter().flat_map(move |map| found.mounting(map))
    }
}

/// The name of the pass that gives each Pod of a group a node of its own.
pub const PLACEMENT: &str = placement::PASS.name;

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

/// Returns the passes that the configuration wants, in their order.
pub fn wanted(config: &Config) -> Vec<&'static Pass> {
    ALL.iter().copied().filter(|pass| pass.is_wanted(config)).collect()
}

/// Returns true when a document of a stream without RocketMQ may be changed.
pub fn may_change(passes: &[&'static Pass], document: &str) -> bool {
    let has_word = |pass: &&'static Pass| match pass.extent {
        Extent::Configured(_, word) => memmem::find(document.as_bytes(), word.as_bytes()).is_some(),
        Extent::Hardening => false,
    };
    passes.iter().any(has_word) && !documents::is_definition(document)
}

/// Plans everything that these passes change in an object.
pub fn plan(passes: &[&'static Pass], context: &Context<'_>, object: &Object<'_>) -> Plan {
    let mut plan = Plan::default();
    let is_ours = is_rendered(object.node);
    for pass in passes.iter().filter(|pass| !(is_ours && pass.extent.is_hardening())) {
        plan.run(pass.name, object, |object, steps| {
            (pass.run)(context, object, steps);
            if pass.extent.is_hardening() {
                steps.restart_if(|| context.is_watched(object));
                steps.spare(object.node, || context.loss(object));
                strategy::hand_over(context, object, steps);
            }
        });
    }
    plan
}

impl Extent {
    /// Returns true for a pass that only runs when the caller asks for it.
    pub fn is_hardening(self) -> bool {
        matches!(self, Self::Hardening)
    }
}

impl Pass {
    fn is_wanted(&self, config: &Config) -> bool {
        match self.extent {
            Extent::Configured(is_wanted, _) => is_wanted(config),
            Extent::Hardening => config.harden || config.passes.iter().any(|name| name == self.name),
        }
    }
}
