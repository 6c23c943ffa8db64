//! The verdict on a single change.

use super::{Effect, Severity};
use crate::diagnostic::Message;

/// What a table says about one change.
#[derive(Clone, Debug)]
pub(super) enum Verdict {
    /// It has no effect, for this reason. A change of a Pod template still restarts the Pods.
    Harmless(&'static str),
    /// It has this effect.
    Harmful(Box<Effect>),
    /// A check of the whole workload or cluster reports its effect.
    Covered,
    /// Its effect is unknown. The message says what the effect depends on.
    NotAssessed(Option<Message>),
}

/// The last row of every table.
pub(super) const UNKNOWN: Verdict = Verdict::NotAssessed(None);

pub(super) fn harmful(severity: Severity, message: Message) -> Verdict {
    Effect::new(severity, message).into()
}

pub(super) fn unknown(reason: Message) -> Verdict {
    Verdict::NotAssessed(Some(reason))
}

/// Returns "harmless" if the condition holds, and otherwise "not assessed".
pub(super) fn harmless_if(condition: bool, reason: &'static str) -> Verdict {
    if condition { Verdict::Harmless(reason) } else { UNKNOWN }
}

/// Returns "covered" if the condition holds, and otherwise "not assessed".
pub(super) fn covered_if(condition: bool) -> Verdict {
    if condition { Verdict::Covered } else { UNKNOWN }
}

impl From<Effect> for Verdict {
    fn from(effect: Effect) -> Self {
        Self::Harmful(Box::new(effect))
    }
}

impl Effect {
    pub(super) fn new(severity: Severity, message: Message) -> Self {
        let (objects, changes, help, commands) = Default::default();
        Self { severity, message, objects, changes, help, commands, guide: None }
    }

    pub(super) fn help(mut self, help: Message) -> Self {
        self.help.push(help);
        self
    }

    pub(super) fn guide(self, guide: &'static str) -> Self {
        Self { guide: Some(guide), ..self }
    }

    pub(super) fn with_changes(self, changes: Vec<String>) -> Self {
        Self { changes, ..self }
    }
}
