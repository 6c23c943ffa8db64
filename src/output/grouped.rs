//! Groups lint findings for the text format: one finding per cause with all its locations, most severe first.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::positions::Positions;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Message};
use crate::i18n::chinese;
use crate::i18n::{Language, Localized};

/// The maximum number of additional locations that are listed for one finding.
const MAX_LISTED_LOCATIONS: usize = 10;

const ALSO_AT: Localized = Localized("also at {}", "同样出现在 {}");
const ALSO_AT_WITH_DETAILS: Localized = Localized("also at {} ({})", "同样出现在 {}（{}）");
const MORE_LOCATIONS: Localized = Localized(
    "and {} more: use `--message-format concise` to list all locations",
    "另有 {} 处：`--message-format concise` 会列出全部位置",
);

/// Findings with the same code, severity and message, in the order of their locations.
pub(crate) struct Group<'a> {
    pub(crate) first: &'a Diagnostic,
    others: Vec<&'a Diagnostic>,
}

/// Groups findings that are already sorted, and orders the groups by severity, highest first.
/// Within one severity, storage (`RMQ6xx`) and security (`RMQ7xx`) findings come first.
pub(crate) fn group_findings(findings: &Diagnostics) -> Vec<Group<'_>> {
    let (mut groups, mut index_by_key) = (Vec::<Group<'_>>::new(), BTreeMap::new());
    for finding in findings.iter() {
        // Findings without a location are never grouped, because there is no location to list.
        let unique_key = finding.location.is_none().then_some(groups.len());
        let key = (finding.code.number, finding.severity, finding.message.as_str(), unique_key);
        let index = *index_by_key.entry(key).or_insert(groups.len());
        match groups.get_mut(index) {
            Some(group) => group.others.push(finding),
            None => groups.push(Group { first: finding, others: Vec::new() }),
        }
    }
    groups.sort_by_key(|Group { first, .. }| {
        let is_storage_or_security = matches!(first.code.number, 600..=799);
        (Reverse(first.severity), Reverse(is_storage_or_security))
    });
    groups
}

/// Returns one translated finding per group, with a note for each additional location.
pub(crate) fn merge_groups(sources: &Sources, groups: &[Group<'_>], language: Language) -> Diagnostics {
    let listed = groups
        .iter()
        .flat_map(|group| [&group.first].into_iter().chain(group.others.iter().take(MAX_LISTED_LOCATIONS)));
    let english: Diagnostics = listed.map(|finding| (*finding).clone()).collect();
    let translated = if language == Language::Chinese { chinese::translate_diagnostics(&english) } else { english };
    let positions = Positions::new(sources, &translated);
    // The findings are in the order of `groups`, so each group takes its own from this iterator.
    let mut remaining = translated.iter();
    let merge = |group: &Group<'_>| {
        let first = remaining.next()?;
        let mut combined = first.clone();
        // Omit the field path if the source excerpt already shows the field.
        let has_excerpt = first.location.is_some() && !first.secret;
        if has_excerpt {
            combined.path = None;
        }
        for other in remaining.by_ref().take(group.others.len().min(MAX_LISTED_LOCATIONS)) {
            let (file, position) = positions.get(other.location)?;
            let location = format!("{file}:{}:{}", position.line, position.column);
            combined.notes.push(Message::verbatim(also_at_note(&location, other, first, language)));
        }
        let omitted = group.others.len().saturating_sub(MAX_LISTED_LOCATIONS);
        if omitted > 0 {
            combined.notes.push(Message::verbatim(MORE_LOCATIONS.format(language, &[&omitted.to_string()])));
        }
        Some(combined)
    };
    groups.iter().filter_map(merge).collect()
}

/// Returns the note that `other` occurs at `location`, with the notes and help in which `other` differs from `first`.
fn also_at_note(location: &str, other: &Diagnostic, first: &Diagnostic, language: Language) -> String {
    let distinct_notes = other.notes.iter().filter(|note| !first.notes.contains(note));
    let distinct_help = if other.help == first.help { None } else { other.help.as_ref() };
    let details: Vec<&str> = distinct_notes.chain(distinct_help).map(Message::as_str).collect();
    let template = if details.is_empty() { ALSO_AT } else { ALSO_AT_WITH_DETAILS };
    template.format(language, &[location, &details.join(Localized("; ", "；").text(language))])
}
