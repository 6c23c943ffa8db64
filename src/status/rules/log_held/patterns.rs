//! Finds the prefixes that several stopped consumer groups share, so that one `release` covers them.

use std::collections::{BTreeMap, BTreeSet};

use crate::status::cleaner::{HoldState, is_group_name};
use crate::status::consumers;
use crate::status::topology::Topology;

const MIN_GROUPS: usize = 3;
const MIN_PREFIX_BYTES: usize = 3;

/// The prefixes that match enough stopped groups, and no group that is known to be in use.
pub(super) struct Patterns<'a>(BTreeSet<&'a str>);

impl<'a> Patterns<'a> {
    pub(super) fn new(topology: &'a Topology<'_>) -> Self {
        let (mut stopped, mut in_use) = (BTreeSet::new(), consumers::connected(topology));
        for (_, report) in topology.master_reports() {
            stopped.extend(report.idle.iter().flatten().map(|idle| idle.group.as_str()));
            for hold in report.holds.iter().filter(|hold| hold.kind != "dead-letter") {
                let groups = if hold.state == HoldState::Absent { &mut stopped } else { &mut in_use };
                groups.insert(&hold.group);
            }
        }

        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for prefix in stopped.into_iter().flat_map(prefixes) {
            *counts.entry(prefix).or_default() += 1;
        }
        let is_in_use = |prefix: &'a str| in_use.range(prefix..).next().is_some_and(|name| name.starts_with(prefix));
        counts.retain(|prefix, count| *count >= MIN_GROUPS && !is_in_use(prefix));
        Self(counts.into_keys().collect())
    }

    /// Returns the narrowest pattern that matches a group.
    pub(super) fn find(&self, group: &str) -> Option<String> {
        prefixes(group).rfind(|prefix| self.0.contains(prefix)).map(|prefix| format!("{prefix}*"))
    }
}

/// Returns the prefixes that end in a separator or before the first digit, shortest first.
fn prefixes(name: &str) -> impl DoubleEndedIterator<Item = &str> {
    let name = if is_group_name(name) { name } else { "" };
    let first_digit = name.find(|character: char| character.is_ascii_digit());
    (MIN_PREFIX_BYTES..name.len()).filter_map(move |end| {
        name.get(..end).filter(|prefix| prefix.ends_with(['-', '_']) || first_digit == Some(end))
    })
}
