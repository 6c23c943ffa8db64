//! The CI gate, and the names by which `--accept` exempts a reviewed change from it.
//!
//! | name | for |
//! |---|---|
//! | `user/NAME`, `topic/NAME`, `group/NAME` | everything that happens to this ACL user, topic or consumer group |
//! | `transient/PREFIX` | an added or removed prefix of `transientGroups` |
//! | `expand/NAME` | larger PVCs of this StatefulSet |
//! | `KIND/NAME/FIELD` | one changed field or config key of an object |
//! | `KIND/NAME/SEVERITY-HASH`, `cluster/SEVERITY-HASH` | one effect that no single field causes; the hash is of its message |
//!
//! A rule can choose a better name with `Effect::named`.

use std::collections::BTreeSet;

use super::{Plan, Severity};

use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::k8s::digest;

/// The length at which a part of a name is cut.
const MAX_PART_LENGTH: usize = 127;

/// The number of unmatched names that get a suggestion. The limit keeps the running time linear.
const MAX_SUGGESTIONS: usize = 20;

/// Returns the name of a verdict. `change` is empty for a whole object, and `object` for the whole cluster.
pub(super) fn name(object: &str, change: &str, level: &str, message: &str) -> String {
    let unsigned = ["+ ", "- ", "~ "].iter().find_map(|sign| change.strip_prefix(sign)).unwrap_or(change);
    let field = unsigned.split_once(": ").map_or(unsigned, |(field, _)| field);
    for label in [object, field] {
        if let Some((kind @ ("user" | "topic" | "group"), name)) = label.split_once(' ') {
            return format!("{kind}/{}", part(name));
        }
    }

    let owner = owner(object);
    if field.is_empty() {
        return format!("{owner}/{level}-{}", short_hash(message));
    }
    format!("{owner}/{}", part(&field.replace('[', ".").replace(']', "")))
}

/// Returns the start of the names for an object.
pub(super) fn owner(object: &str) -> String {
    match object.split_once(' ') {
        Some((kind, name)) => format!("{}/{}", part(&kind.to_ascii_lowercase()), part(name)),
        None if object.is_empty() => "cluster".to_owned(),
        None => format!("address/{}", part(object)),
    }
}

/// Makes a text safe in a shell and in a comma-separated list. If that loses information, appends a hash of the text.
pub(super) fn part(text: &str) -> String {
    let is_safe = |character: char| character.is_ascii_alphanumeric() || "/:.-_@%+=".contains(character);
    let safe: String = text.chars().take(MAX_PART_LENGTH).map(|it| if is_safe(it) { it } else { '-' }).collect();
    if safe == text { safe } else { format!("{safe}-{}", short_hash(text)) }
}

fn short_hash(text: &str) -> String {
    digest::hex(text.as_bytes()).chars().take(6).collect()
}

impl Plan {
    /// Accepts the changes with these names. An item can list several names, separated by commas or white space.
    ///
    /// # Diagnostics
    /// RMQ082 for each name that no change has.
    pub fn accept(&mut self, lists: &[String]) -> Diagnostics {
        let names = lists.iter().flat_map(|list| list.split(|it: char| it == ',' || it.is_whitespace()));
        let requested: BTreeSet<&str> = names.filter(|name| !name.is_empty()).collect();
        let of_effects = self.effects.iter().flat_map(|effect| &effect.accept);
        let of_notes = self.not_assessed.iter().flat_map(|note| &note.accept);
        let known: BTreeSet<&str> = of_effects.chain(of_notes).map(String::as_str).collect();

        let mut warnings = Diagnostics::new();
        for (index, name) in requested.difference(&known).enumerate() {
            let message = msg!("`--accept {}` matches no change", name.escape_debug());
            let help = match if index < MAX_SUGGESTIONS { suggest(name, &known) } else { None } {
                Some(intended) => Message::suggestion(name, intended),
                None => msg!("remove it, or copy a name from the output of the failing plan"),
            };
            warnings.push(Diagnostic::warning(code::UNMATCHED_ACCEPT, message).help(help));
        }
        self.accepted.extend(requested.intersection(&known).map(|name| (*name).to_owned()));
        warnings
    }

    /// Applies the CI gate to the changes that are not accepted. Returns true if the plan passes.
    pub fn check(&mut self, fail_on: Option<Severity>, fail_on_unknown: bool) -> bool {
        let effects = self.effects.iter().filter(|effect| fail_on.is_some_and(|level| effect.severity >= level));
        let notes = self.not_assessed.iter().filter(|_| fail_on_unknown);

        let (mut failing, mut is_blocked) = (BTreeSet::new(), false);
        for names in effects.map(|effect| &effect.accept).chain(notes.map(|note| &note.accept)) {
            is_blocked |= names.is_empty();
            failing.extend(names.iter().filter(|name| !self.accepted.contains(*name)).cloned());
        }
        (self.failing, self.is_blocked) = (failing, is_blocked);
        self.failing.is_empty() && !self.is_blocked
    }
}

/// Also finds a name that lacks its first part, or has a wrong one.
fn suggest<'a>(name: &str, known: &BTreeSet<&'a str>) -> Option<&'a str> {
    let last_part = |name: &str| name.rsplit('/').next().map(str::to_owned);
    nearest(name, known.iter().copied())
        .or_else(|| known.iter().copied().find(|other| last_part(other) == last_part(name)))
}
