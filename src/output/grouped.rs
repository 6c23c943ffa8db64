//! Groups lint findings for the text format: one finding per cause with all its locations, most severe first.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::positions::Positions;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics};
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
    let listed: Diagnostics = listed.map(|finding| (*finding).clone()).collect();
    let listed = if language == Language::Chinese { chinese::translate_diagnostics(&listed) } else { listed };
    let positions = Positions::new(sources, &listed);
    // The findings are in the order of `groups`, so each group takes its own from this iterator.
    let mut listed = listed.iter();
    let merge = |group: &Group<'_>| {
        let first = listed.next()?;
        // Omit the field path if the source excerpt already shows the field.
        let path = first.path.clone().filter(|_| first.secret || first.location.is_none());
        let mut combined = Diagnostic { path, ..first.clone() };
        for other in listed.by_ref().take(group.others.len().min(MAX_LISTED_LOCATIONS)) {
            let (name, at) = positions.get(other.location)?;
            let location = format!("{name}:{}:{}", at.line, at.column);
            // Show only the notes and help that differ from those of the first finding.
            let notes = other.notes.iter().filter(|note| !first.notes.contains(note));
            let distinct: Vec<&str> =
                notes.chain(other.help.iter().filter(|_| other.help != first.help)).map(String::as_str).collect();
            let template = if distinct.is_empty() { ALSO_AT } else { ALSO_AT_WITH_DETAILS };
            combined
                .notes
                .push(template.format(language, &[&location, &distinct.join(Localized("; ", "；").text(language))]));
        }
        let rest = group.others.len().checked_sub(MAX_LISTED_LOCATIONS).filter(|rest| *rest > 0);
        combined.notes.extend(rest.map(|rest| MORE_LOCATIONS.format(language, &[&rest.to_string()])));
        Some(combined)
    };
    groups.iter().filter_map(merge).collect()
}
