//! Compares the access models of the old and the new manifests, and gives each difference a verdict.

mod default_deny;
mod entrances;
pub(super) mod policies;
mod protections;
mod sources;
pub(super) mod users;

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::collector::{EffectCollector, Rank};
use super::comparison::Comparison;
use super::side::{Side, label};
use super::verdict::{NOT_ASSESSED, Verdict};
use super::{Effect, Severity};
use crate::access::{AccessModel, Users};
use crate::cluster::{Listener, Role};
use crate::connectivity::Endpoint;
use crate::diagnostic::Message;
use crate::k8s::documents::Identity;
use crate::macros::string_enum;
use crate::yaml::{self, Node};

string_enum! {
    /// Whether a change grants or revokes a right.
    Direction {
        /// The subject has the right only after the change.
        Gained = "gained",
        /// The subject has the right only before the change.
        Lost = "lost",
    }
}

/// One right that a change grants or revokes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[non_exhaustive]
pub struct AccessChange {
    /// Who has the right, such as `user billing`, `namespace shop` or `203.0.113.0/24`.
    pub subject: String,
    /// Whether the subject gains or loses the right.
    pub change: Direction,
    /// The action, such as `pub` or `connect`.
    pub right: &'static str,
    /// What the right applies to, such as `topic/orders` or `broker`.
    pub target: String,
    /// The way from outside Kubernetes, such as `LoadBalancer`. Empty for other rights.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub via: String,
}

impl AccessChange {
    fn new(change: Direction, subject: &str, right: &'static str, target: String) -> Self {
        Self { subject: subject.to_owned(), change, right, target, via: String::new() }
    }
}

/// The rights of one line of the plan, by action and way.
type Rights = BTreeMap<(&'static str, String), BTreeSet<String>>;

/// One effect, with the objects and the rights that it lists.
struct Listing {
    effect: Effect,
    objects: BTreeSet<String>,
    names: BTreeSet<String>,
    lines: BTreeMap<(String, Direction), Rights>,
}

/// All differences between two access models.
#[derive(Default)]
pub(super) struct Differences {
    /// The gains and losses that take effect.
    changes: BTreeSet<AccessChange>,
    /// The effects in the order of their discovery, and their positions by severity and message.
    listings: Vec<Listing>,
    positions: BTreeMap<(Severity, Message), usize>,
    /// The verdicts on something other than a right, each with its object and its change.
    notes: Vec<(String, String, Verdict)>,
    policies: policies::PolicyChange,
    /// The Services and routes that lead to an endpoint, each with whether a difference names it.
    entrances: BTreeMap<String, bool>,
    /// The workloads whose TLS settings differ.
    changed_tls: BTreeSet<String>,
    /// The old and the new users.
    users: [BTreeMap<String, Users>; 2],
}

impl Differences {
    pub(super) fn new(comparison: &Comparison<'_>) -> Self {
        let other_policies = &comparison.old.status.other_policies;
        let [old_documents, new_documents] = [comparison.old, comparison.new].map(|it| documents(it, other_policies));
        let old = AccessModel::new(&comparison.old.inventory, &old_documents);
        let new = AccessModel::new(&comparison.new.inventory, &new_documents);

        let mut differences = Self::default();
        let (old_endpoints, new_endpoints) = (old.endpoints(), new.endpoints());
        differences.compare_endpoints(comparison, &old_endpoints, &new_endpoints);
        default_deny::assess(comparison, [&old_endpoints, &new_endpoints], &new_documents, &mut differences);
        drop((old_endpoints, new_endpoints));
        users::compare_clusters(comparison, &old.users, &new.users, &mut differences);
        Self { users: [old.users, new.users], ..differences }
    }

    fn compare_endpoints<'a>(&mut self, comparison: &Comparison<'_>, old: &'a [Endpoint<'a>], new: &'a [Endpoint<'a>]) {
        let (mut by_pod, mut by_role) = (BTreeMap::new(), BTreeMap::new());
        for endpoint in old {
            for namespace in [endpoint.namespace(), None] {
                by_pod.insert((endpoint.role, namespace, &endpoint.workload.identity.name, endpoint.ordinal), endpoint);
            }
            by_role.entry(endpoint.role).or_insert(endpoint);
        }

        let pair = |new: &'a Endpoint<'a>| {
            let keys = [new.namespace(), None].map(|it| (new.role, it, &new.workload.identity.name, new.ordinal));
            let same_pod = keys.iter().find_map(|key| by_pod.get(key));
            let broker = by_role.get(&Role::Broker).filter(|_| new.role != Role::Console);
            let old = same_pod.or(by_role.get(&new.role)).or(broker).copied();
            EndpointPair { old, new, is_same_pod: same_pod.is_some() }
        };
        let pairs: Vec<_> = new.iter().map(pair).collect();
        // A lost login matters most, so it is listed first.
        for pair in &pairs {
            protections::compare(comparison, pair, self);
        }
        let mut sources = sources::SourceComparer::new(comparison);
        for pair in &pairs {
            sources.compare(pair, self);
            entrances::compare(comparison, pair, self);
        }

        let remaining_roles: BTreeSet<Role> = new.iter().map(|endpoint| endpoint.role).collect();
        for removed in old.iter().filter(|endpoint| !remaining_roles.contains(&endpoint.role)) {
            sources::list_removed(removed, self);
            entrances::list_removed(removed, self);
        }
    }

    /// Lists a gain or a loss under an effect. `name` is for `--accept`.
    fn add(&mut self, effect: Effect, name: &str, object: &str, change: AccessChange) {
        self.add_without_effect(effect, name, object, &change);
        self.changes.insert(change);
    }

    /// Like [`Self::add`], for a change that the brokers do not follow.
    fn add_without_effect(&mut self, effect: Effect, name: &str, object: &str, change: &AccessChange) {
        let position = *self.positions.entry((effect.severity, effect.message.clone())).or_insert(self.listings.len());
        if position == self.listings.len() {
            let (objects, names, lines) = Default::default();
            self.listings.push(Listing { effect, objects, names, lines });
        }
        let Some(listing) = self.listings.get_mut(position) else { return };
        listing.objects.insert(object.to_owned());
        listing.names.insert(name.to_owned());
        let rights = listing.lines.entry((change.subject.clone(), change.change)).or_default();
        rights.entry((change.right, change.via.clone())).or_default().insert(change.target.clone());
    }

    /// Adds a verdict that lists no right.
    fn note(&mut self, object: &str, change: String, verdict: Verdict) {
        self.notes.push((object.to_owned(), change, verdict));
    }

    /// Returns the verdict on a change of a Service or a route that can only affect who reaches an endpoint.
    pub(super) fn entrance_verdict(&self, object: &str) -> Verdict {
        match self.entrances.get(object) {
            Some(true) => Verdict::Covered,
            Some(false) => Verdict::Harmless("the same sources can connect"),
            None => NOT_ASSESSED,
        }
    }

    pub(super) fn changes_tls_of(&self, workload: &str) -> bool {
        self.changed_tls.contains(workload)
    }
}

impl Listing {
    /// Returns the effect, with a line such as `+ user shop: pub topic/a, topic/b; sub group/c` for each subject.
    fn to_effect(&self) -> Effect {
        let mut changes = Vec::new();
        for ((subject, direction), rights) in &self.lines {
            let describe = |((right, via), targets): (&(&str, String), &BTreeSet<String>)| {
                let targets = targets.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
                if via.is_empty() { format!("{right} {targets}") } else { format!("{right} {targets} via {via}") }
            };
            let sign = if *direction == Direction::Gained { '+' } else { '-' };
            changes.push(format!("{sign} {subject}: {}", rights.iter().map(describe).collect::<Vec<_>>().join("; ")));
        }
        Effect { accept: self.names.iter().cloned().collect(), changes, ..self.effect.clone() }
    }
}

/// A new endpoint, and the old one that it is compared with: the same Pod, or else the first Pod of its role, or else
/// the first broker.
struct EndpointPair<'a> {
    old: Option<&'a Endpoint<'a>>,
    new: &'a Endpoint<'a>,
    is_same_pod: bool,
}

impl<'a> EndpointPair<'a> {
    /// Returns the old endpoint, unless the cluster had none of this role.
    fn old_of_same_role(&self) -> Option<&'a Endpoint<'a>> {
        self.old.filter(|old| old.role == self.new.role)
    }

    fn is_dashboard(&self) -> bool {
        self.new.role == Role::Console
    }

    fn object(&self) -> String {
        object_label(&self.new.workload.identity)
    }
}

fn object_label(identity: &Identity) -> String {
    label(&identity.kind, &identity.name)
}

fn is_for_clients(listener: Listener) -> bool {
    matches!(listener, Listener::Main | Listener::Grpc)
}

/// Returns the component's label, followed by the kind of port unless that is for clients.
fn target(role: Role, listener: Listener) -> String {
    match listener.as_str().split_once(' ') {
        Some((port, _)) if !is_for_clients(listener) => format!("{}:{}", role.label(), port.to_ascii_lowercase()),
        _ => role.label().to_owned(),
    }
}

/// Parses the objects that the model reads, and appends the live policies that the change does not touch.
fn documents(side: &Side<'_>, other_policies: &[Node]) -> Vec<Node> {
    let own = side.objects.iter().map(|object| {
        let is_read = AccessModel::reads(&object.identity, &object.json);
        let parsed = if is_read { serde_json::from_str(&object.json).ok() } else { None };
        parsed.unwrap_or_else(|| Node::generated(yaml::Value::Null))
    });
    own.chain(other_policies.iter().cloned()).collect()
}

/// Records every difference of the access model.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    if !collector.has_differences() {
        return;
    }
    let differences = comparison.access();
    for listing in &differences.listings {
        let mut effect = listing.to_effect();
        let rank = if effect.severity >= Severity::Outage { Rank::Access } else { Rank::Direct };
        for object in &listing.objects {
            collector.add(rank, object, effect.clone());
            // The collector merges equal effects, so the lines are needed only once.
            effect.changes.clear();
            effect.accept.truncate(1);
        }
    }

    let mut recorded = BTreeSet::new();
    for (object, change, verdict) in &differences.notes {
        let is_repeated = matches!(verdict, Verdict::NotAssessed(reason) if !recorded.insert((object, change, reason)));
        if !is_repeated {
            collector.record(object, change.clone(), verdict.clone());
        }
    }
    policies::assess_new_pods(comparison, collector);
    collector.result.access = differences.changes.iter().cloned().collect();
}
