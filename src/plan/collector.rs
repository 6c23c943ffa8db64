//! Collects the verdicts on all changes of a plan, merges equal effects and sorts them by severity.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::verdict::Verdict;
use super::{ChangeNote, Effect, Plan, Severity, accept};
use crate::diagnostic::Message;

/// The tie-breaker for sorting effects of equal severity. Earlier variants are printed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A change of access that needs a review.
    Access,
    /// The direct consequence of one change.
    Direct,
    /// A regression found by `rmq lint`, `rmq survives` or `rmq addresses`; usually a symptom of a `Direct` effect.
    Regression,
    /// A rolling update of brokers.
    BrokerRollout,
    /// A rolling update of other Pods, or objects that are orphaned.
    Routine,
}

/// An effect with its sort rank. `listed` holds the objects and changes already added to it, to avoid duplicates.
struct RankedEffect {
    effect: Effect,
    rank: Rank,
    listed: BTreeSet<String>,
    /// The names for `--accept`.
    names: BTreeSet<String>,
}

/// Collects verdicts and effects, and builds the `Plan` from them.
#[derive(Default)]
pub(super) struct EffectCollector {
    /// The assessment being built. Its `effects` stay empty until [`Self::into_plan`] sorts and adds them.
    pub(super) result: Plan,
    /// The changed objects, as `KIND NAME`.
    pub(super) changed: Vec<String>,
    /// How many objects are removed or could not be compared.
    pub(super) other_differences: usize,
    entries: Vec<RankedEffect>,
    /// The position of each effect in `entries`, by its severity, message and guide.
    index: BTreeMap<(Severity, Message, Option<&'static str>), usize>,
}

impl EffectCollector {
    /// Returns true if any object is changed, added or removed, or could not be compared.
    pub(super) fn has_differences(&self) -> bool {
        self.changed.len() + self.result.added + self.other_differences > 0
    }

    /// Records the verdict on one change of an object. `change` is empty for the object as a whole.
    pub(super) fn record(&mut self, object: &str, change: String, verdict: Verdict) {
        let note = |change, reason, accept| ChangeNote { object: object.to_owned(), change, reason, accept };
        match verdict {
            Verdict::Harmless(reason) => self.result.harmless.push(note(change, Some(reason.into()), Vec::new())),
            Verdict::NotAssessed(reason) => {
                let name = accept::name(object, &change, "unknown", reason.as_deref().unwrap_or_default());
                self.result.not_assessed.push(note(change, reason, vec![name]));
            }
            Verdict::Harmful(mut effect) => {
                if effect.accept.is_empty() && effect.severity != Severity::Rejected {
                    effect.accept.push(accept::name(object, &change, effect.severity.as_str(), &effect.message));
                }
                effect.changes.push(change);
                self.add(Rank::Direct, object, *effect);
            }
            Verdict::Covered => {}
        }
    }

    /// Records an object that could not be compared. `--accept` cannot accept it, because it cannot be reviewed.
    pub(super) fn record_unreadable(&mut self, object: &str, reason: Option<Message>) {
        let (change, accept) = Default::default();
        self.result.not_assessed.push(ChangeNote { object: object.to_owned(), change, reason, accept });
    }

    /// Adds an effect on `object`. If an equal effect is already recorded, merges the new effect into that one.
    pub(super) fn add(&mut self, rank: Rank, object: &str, mut effect: Effect) {
        let changes = std::mem::take(&mut effect.changes);
        let mut names = std::mem::take(&mut effect.accept);
        if names.is_empty() && effect.severity != Severity::Rejected {
            names.push(accept::name(object, "", effect.severity.as_str(), &effect.message));
        }

        // The help of a rejection that can be accepted has the commands for its object.
        let is_expansion = effect.severity == Severity::Rejected && !names.is_empty();
        let commands = if is_expansion { std::mem::take(&mut effect.help) } else { Vec::new() };

        let key = (effect.severity, effect.message.clone(), effect.guide);
        let entry_index = *self.index.entry(key).or_insert(self.entries.len());
        let is_new_effect = entry_index == self.entries.len();
        if is_new_effect {
            self.entries.push(RankedEffect { effect, rank, listed: BTreeSet::new(), names: BTreeSet::new() });
        }
        let Some(entry) = self.entries.get_mut(entry_index) else { return };
        entry.names.extend(names);
        entry.effect.help.extend(commands.into_iter().filter(|line| entry.listed.insert(line.to_string())));
        if !object.is_empty() && entry.listed.insert(object.to_owned()) {
            entry.effect.objects.push(object.to_owned());
        }
        for change in changes {
            if !change.is_empty() && entry.listed.insert(change.clone()) {
                entry.effect.changes.push(change);
            }
        }
    }

    /// Returns the highest severity so far.
    pub(super) fn worst_severity(&self) -> Option<Severity> {
        self.entries.iter().map(|entry| entry.effect.severity).max()
    }

    /// Sorts the effects, worst first, and completes the assessment. If the worst effect is a routine restart,
    /// `notable` points to the first effect that is neither routine nor minor, so that the summary shows both.
    pub(super) fn into_plan(mut self) -> Plan {
        self.entries.sort_by_key(|entry| (Reverse(entry.effect.severity), entry.rank));
        let is_routine = |entry: &RankedEffect| entry.rank >= Rank::BrokerRollout;
        if self.entries.first().is_some_and(is_routine) {
            let is_notable = |entry: &RankedEffect| !is_routine(entry) && entry.effect.severity > Severity::Minor;
            self.result.notable = self.entries.iter().position(is_notable);
        }
        let mut explained: BTreeSet<_> = self.result.not_assessed.iter().map(|note| &note.change).collect();
        explained
            .extend(self.entries.iter().filter(|entry| !is_routine(entry)).flat_map(|entry| &entry.effect.changes));
        for entry in &self.entries {
            let changes =
                entry.effect.changes.iter().filter(|change| !is_routine(entry) || !explained.contains(change));
            self.result.printed_changes.push(changes.cloned().collect());
        }
        let listed_objects: BTreeSet<&String> = self.entries.iter().flat_map(|entry| &entry.effect.objects).collect();
        self.result.changed = self.changed.iter().filter(|object| !listed_objects.contains(object)).count();
        let into_effect = |entry: RankedEffect| Effect { accept: entry.names.into_iter().collect(), ..entry.effect };
        self.result.effects = self.entries.into_iter().map(into_effect).collect();
        self.result
    }
}
