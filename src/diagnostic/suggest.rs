//! Finds the closest known name for a "did you mean" suggestion.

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
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    // `nearest` accepts at most four edits, so skip the calculation if the lengths differ by more.
    if a.len().abs_diff(b.len()) > 4 {
        return usize::MAX;
    }
    // `rows[i][j]` is the distance between the first `i` characters of `a` and the first `j` characters of `b`.
    let mut rows = vec![vec![0; b.len() + 1]; a.len() + 1];
    for (i, row) in rows.iter_mut().enumerate() {
        row[0] = i * 2;
    }
    for (j, cell) in rows[0].iter_mut().enumerate() {
        *cell = j * 2;
    }
    for i in 1..=a.len() {
        for j in 1..=b.len() {
            // The cheapest of a deletion, an insertion and a substitution.
            let mut best = (rows[i - 1][j] + 2)
                .min(rows[i][j - 1] + 2)
                .min(rows[i - 1][j - 1] + substitution_cost(a[i - 1], b[j - 1]));
            // A transposition of two adjacent characters.
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                best = best.min(rows[i - 2][j - 2] + 2);
            }
            rows[i][j] = best;
        }
    }
    rows[a.len()][b.len()]
}

/// Returns the cost of replacing `a` with `b`, in half edits.
fn substitution_cost(a: char, b: char) -> usize {
    const CASE_CHANGE_COST: usize = 1;
    if a == b {
        0
    } else if a.eq_ignore_ascii_case(&b) {
        CASE_CHANGE_COST
    } else {
        2
    }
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
