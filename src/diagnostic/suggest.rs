//! Finds the closest known name for a "did you mean" suggestion.

use strsim::osa_distance;

/// Returns the candidate that is closest to `name`, if it is close enough for `name` to be a typo.
///
/// A case change counts as half an edit, and a transposition as one. At most a third of the word may differ.
pub(crate) fn nearest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    // The limit is in half edits: a third of the characters, but at least one edit and at most four.
    let limit = (name.chars().count() * 2 / 3).clamp(2, 8);
    candidates
        .into_iter()
        .map(|candidate| (edit_distance(name, candidate), candidate))
        .filter(|(distance, _)| *distance <= limit)
        .min()
        .map(|(_, candidate)| candidate)
}

pub(super) fn is_one_edit_away(a: &str, b: &str) -> bool {
    edit_distance(a, b) <= 2
}

/// Returns the edit distance (optimal string alignment) in half edits. A case change costs 1, and other edits cost 2.
fn edit_distance(a: &str, b: &str) -> usize {
    // `nearest` accepts at most four edits, so skip the calculation if the lengths differ by more.
    if a.chars().count().abs_diff(b.chars().count()) > 4 {
        return usize::MAX;
    }
    osa_distance(a, b) + osa_distance(&a.to_ascii_lowercase(), &b.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nearest_suggests_only_for_typos() {
        let known = ["broker", "namesrv", "brokerIP1", "isolateLogEnable", "enableDLegerCommitLog"];
        for (name, want) in [
            ("brokr", Some("broker")),
            ("borker", Some("broker")),
            ("Broker", Some("broker")),
            ("brokerIp1", Some("brokerIP1")),
            ("enableDLedgerCommitLog", Some("enableDLegerCommitLog")),
            ("persistence", None),
            ("", None),
        ] {
            assert_eq!(nearest(name, known), want, "{name}");
        }
    }
}
