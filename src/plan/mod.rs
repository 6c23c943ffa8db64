//! What a change does to a cluster that runs: manifests as they are, and as they will be → what comes of it.
//!
//! **Invariant:** nothing is guessed. What the API server refuses and what restarts, Kubernetes says of each kind; what becomes
//! of messages, the brokers' files and volumes say, and what was measured. What neither tells is listed as unknown.

mod change;
mod clients;
mod kubernetes;
mod messages;
mod side;

use serde::Serialize;

use crate::diagnostic::{Sentence, say};
use crate::words::words;

use side::Comparison;
pub use side::Side;

words! {
    /// How bad it is, the least first.
    Severity {
        /// Whoever uses the cluster does not notice.
        Small = "small",
        /// Objects stay behind, or count only later.
        Behind = "behind",
        /// Clients have to be changed.
        Clients = "clients",
        /// Servers restart one after another.
        Restart = "restart",
        /// Sending stops for a while.
        Stop = "stop",
        /// The API server does not take it.
        Refused = "refused",
        /// Messages stay where nobody reads them.
        Unread = "unread",
        /// Messages are lost.
        Loss = "loss",
    }
}

/// One thing that comes of a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Effect {
    /// How bad it is.
    pub severity: Severity,
    /// What happens, as an owner understands it.
    pub message: Sentence,
    /// The objects to which it happens.
    pub objects: Vec<String>,
    /// What was changed in them.
    pub changes: Vec<String>,
    /// What to do about it, or before.
    pub help: Vec<Sentence>,
    /// Commands for that.
    pub commands: Vec<String>,
    /// The guide that leads through it, by its name in docs/guides.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guide: Option<&'static str>,
}

/// What comes of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Plan {
    /// What happens, the worst first.
    pub effects: Vec<Effect>,
    /// How many objects change without any effect of their own.
    pub changed: usize,
    /// How many are new.
    pub added: usize,
    /// How many stay as they are.
    pub same: usize,
    /// What nobody can tell from these files.
    pub unknown: Vec<Sentence>,
}

impl Effect {
    fn new(severity: Severity, message: impl Into<Sentence>, object: impl Into<String>) -> Self {
        let (changes, help, commands) = (Vec::new(), Vec::new(), Vec::new());
        Self { severity, message: message.into(), objects: vec![object.into()], changes, help, commands, guide: None }
    }

    fn because(self, changes: Vec<String>) -> Self {
        Self { changes, ..self }
    }

    fn help(mut self, help: impl Into<Sentence>) -> Self {
        self.help.push(help.into());
        self
    }

    fn command(mut self, command: String) -> Self {
        self.commands.push(command);
        self
    }

    fn guide(self, guide: &'static str) -> Self {
        Self { guide: Some(guide), ..self }
    }

    /// Returns true when the same happens to other objects.
    fn is_like(&self, other: &Self) -> bool {
        self.severity == other.severity && self.message == other.message && self.guide == other.guide
    }

    fn join(&mut self, other: Self) {
        self.objects.extend(other.objects);
        for change in other.changes {
            if !self.changes.contains(&change) {
                self.changes.push(change);
            }
        }
        self.commands.extend(other.commands);
    }
}

/// An object that the API server refuses stays as it is, whatever else would come of its change.
fn settled(effects: &[Effect]) -> Vec<Effect> {
    let is_refused = |effect: &Effect| effect.severity == Severity::Refused;
    let refused: Vec<String> =
        effects.iter().filter(|effect| is_refused(effect)).flat_map(|effect| effect.objects.clone()).collect();
    let is_of = |effect: &Effect, object: &String| !is_refused(effect) && effect.objects.contains(object);
    let mut settled = Vec::new();
    for effect in effects {
        let others = || effects.iter().filter(|other| effect.objects.iter().any(|object| is_of(other, object)));
        let worst = if is_refused(effect) { others().max_by_key(|other| other.severity) } else { None };
        settled.push(match worst {
            // Working around the refusal would do that harm, so no commands are offered.
            Some(worst) if worst.severity > Severity::Refused => Effect {
                message: say!("Kubernetes refuses this. If you get around it: {}", worst.message),
                help: worst.help.clone(),
                commands: Vec::new(),
                guide: worst.guide,
                ..effect.clone()
            },
            Some(worst) if worst.severity >= Severity::Restart => {
                effect.clone().help(say!("After that: {}", worst.message))
            }
            _ if !is_refused(effect) && effect.objects.iter().any(|object| refused.contains(object)) => continue,
            _ => effect.clone(),
        });
    }
    settled
}

/// Compares a cluster as it is with what it will be.
pub fn plan(old: &Side<'_>, new: &Side<'_>) -> Plan {
    let sides = Comparison::of(old, new);
    let mut plan = Plan { unknown: sides.unknown.clone(), added: sides.added.len(), ..Plan::default() };
    let mut effects = Vec::new();
    for pair in &sides.both {
        if pair.changes.is_empty() {
            plan.same += 1;
            continue;
        }
        let own = kubernetes::effects(&sides, pair);
        plan.changed += usize::from(own.is_empty());
        effects.extend(own);
    }
    effects.extend(messages::effects(&sides));
    effects.extend(clients::effects(&sides));
    for effect in settled(&effects) {
        match plan.effects.iter_mut().find(|known| known.is_like(&effect)) {
            Some(known) => known.join(effect),
            None => plan.effects.push(effect),
        }
    }
    // Among effects of one severity, those on sending come first, and restarts of other Pods last.
    let felt = |effect: &Effect| (effect.message.contains("ending "), !effect.message.contains(kubernetes::OTHERS));
    plan.effects.sort_by_key(|effect| std::cmp::Reverse((effect.severity, felt(effect))));
    plan
}
