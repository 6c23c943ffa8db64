//! Edits a YAML document in place, preserving every byte that a change does not affect.
//!
//! A change is translated into byte-range replacements. Inserted text uses the surrounding line endings and
//! indentation.
//!
//! A trailing comment belongs to its key and is kept when the value is replaced. Removing a key or item also removes
//! the comment lines directly above it, if they start in the same column. A blank line detaches those comments.
//! Comments above the first key are the document's header and are always kept.
//!
//! **Invariant:** an edit is returned only after the edited text has been reparsed and yields the expected value.

mod change;
mod diff;
mod insert;
mod position;
mod remove;
mod set;
mod tree;

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

pub use change::Change;
pub(crate) use diff::diff;

use super::{Duplicates, FieldPath, Node, Step, parse};
use crate::diagnostic::source::{Sources, Span};
use crate::macros::string_enum;
use insert::SpliceMode;
use tree::SyntaxTree;

/// A byte range and its replacement text.
pub type Edit = (Range<usize>, String);

string_enum! {
    /// The reason why a document cannot be edited in place. The caller reserializes the document instead.
    CannotEdit {
        /// Parse error: the document is not valid YAML.
        Unreadable = "the document cannot be parsed",
        /// Invalid path: it passes through a scalar, or a list index is out of range.
        NoSuchPlace = "the path does not exist",
        /// The target or one of its ancestors has an anchor or is an alias.
        Aliased = "the field uses a YAML anchor or alias",
        /// A mapping on the path contains a merge key.
        Merged = "the field's path has a merge key",
        /// The target or one of its ancestors has a tag.
        Tagged = "the field's path has a YAML tag",
        /// The key is duplicated.
        Duplicated = "the key is duplicated",
        /// The entry is not written as `key: value` or `- item`. For example, it has an explicit `?` key.
        UnusualLayout = "the field uses unusual YAML syntax",
        /// Failed round trip: reparsing the edited text would not yield the expected value.
        NotReadBack = "an in-place edit would change the meaning",
    }
}

impl fmt::Display for CannotEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// Returns the edits that apply one change to a document. The list is empty if the change has no effect.
///
/// # Errors
///
/// Fails if the change cannot be made in place, or if the edited text does not parse to the expected value.
pub(crate) fn plan(text: &str, change: &Change) -> Result<Vec<Edit>, CannotEdit> {
    let before = parse_document(text)?;
    let mut expected = before.clone();
    change.apply(&mut expected)?;
    if expected.is_same(&before) {
        return Ok(Vec::new());
    }
    let tree = SyntaxTree::read(text)?;
    let round_trips = |edits: &[Edit]| parse_document(&apply(text, edits)).is_ok_and(|after| after.is_same(&expected));
    // `NotReadBack` means a failed round trip: the edited text does not parse to `expected`.
    let mut last_error = CannotEdit::NotReadBack;
    for strategy in [EditStrategy::Preferred, EditStrategy::Fallback] {
        match edits_for_change(&tree, change, &before, strategy) {
            Ok(edits) if round_trips(&edits) => return Ok(edits),
            Ok(_) => last_error = CannotEdit::NotReadBack,
            Err(error) => last_error = error,
        }
    }
    Err(last_error)
}

/// Returns the document with all changes applied in order.
///
/// # Errors
///
/// Fails at the first change that cannot be made in place. The caller must then reserialize the changed tree.
pub fn apply_changes(text: &str, changes: &[Change]) -> Result<String, CannotEdit> {
    if changes.is_empty() {
        return Ok(text.to_owned());
    }
    if let [change] = changes {
        let edits = plan(text, change)?;
        return Ok(apply(text, &edits));
    }
    // First try to plan all changes against the original text: few changes depend on earlier ones.
    let before = parse_document(text)?;
    let mut expected = before.clone();
    changes.iter().try_for_each(|change| change.apply(&mut expected))?;
    if let Some(edits) = plan_batch(text, &before, changes, &expected) {
        return Ok(apply(text, &edits));
    }
    // Some changes depend on earlier ones. Apply the two halves in turn.
    let (first_half, second_half) = changes.split_at(changes.len() / 2);
    let after_first_half = apply_changes(text, first_half)?;
    apply_changes(&after_first_half, second_half)
}

/// Returns the edits that apply all changes to a document. `before` is the parsed `text`, and `expected` is the tree
/// after the changes.
///
/// # Errors
///
/// Fails if the changes cannot be made in place. The caller must then reserialize the changed tree.
pub(crate) fn plan_all(
    text: &str,
    before: &Node,
    changes: &[Change],
    expected: &Node,
) -> Result<Vec<Edit>, CannotEdit> {
    if expected.is_same(before) {
        return Ok(Vec::new());
    }
    if let Some(edits) = plan_batch(text, before, changes, expected) {
        return Ok(edits);
    }
    // Some changes depend on earlier ones. Apply the two halves in turn, and return the overall difference as one edit.
    let (first_half, second_half) = changes.split_at(changes.len() / 2);
    let after_first_half = apply_changes(text, first_half)?;
    let after = apply_changes(&after_first_half, second_half)?;
    if !parse_document(&after)?.is_same(expected) {
        return Err(CannotEdit::NotReadBack);
    }
    Ok(vec![single_diff_edit(text, &after)])
}

/// Makes the changes independent of each other, so that all can be planned against the original text.
///
/// The path of each `Set` is cut after the first key or index that does not exist in `before`. If several `Set`
/// changes then have the same path, they are merged.
fn coalesce_changes(before: &Node, changes: &[Change], expected: &Node) -> Vec<Change> {
    let mut merged: Vec<Change> = Vec::new();
    let mut index_by_path: BTreeMap<String, usize> = BTreeMap::new();
    for change in changes.iter().map(|change| make_independent(before, change)) {
        let path = change.path().to_string();
        let earlier_change = index_by_path.get(&path).and_then(|index| merged.get_mut(*index));
        if matches!(change, Change::Set(..))
            && let Some(Change::Set(_, earlier_value)) = earlier_change
            && let Some(final_value) = expected.at(change.path())
        {
            // Two changes set the same path. Keep only the earlier one, and give it the final value.
            earlier_value.clone_from(final_value);
        } else {
            index_by_path.insert(path, merged.len());
            merged.push(change);
        }
    }
    merged
}

/// Rewrites a `Set` so that it relies only on collections that exist in `before`. Other changes are returned unchanged.
fn make_independent(before: &Node, change: &Change) -> Change {
    let Change::Set(path, value) = change else { return change.clone() };
    if let Some(insertion) = append_as_insert(before, path, value) {
        return insertion;
    }
    let (target, nested_value) = hoist_to_missing_step(before, path, value);
    Change::Set(target, nested_value)
}

/// Turns an append into an insertion at the list's original end, so that it does not depend on earlier appends. Returns
/// `None` if setting `path` does not append to a list in `before`.
fn append_as_insert(before: &Node, path: &FieldPath, value: &Node) -> Option<Change> {
    let mut list_path = path.clone();
    let Some(Step::Index(index)) = list_path.pop() else { return None };
    let original_len = before.at(&list_path)?.as_sequence()?.len();
    if index < original_len {
        return None;
    }
    Some(Change::Insert(list_path.index(original_len), value.clone()))
}

/// Plans all changes against the same text. Returns `None` if that fails or the result does not parse to `expected`.
fn plan_batch(text: &str, before: &Node, changes: &[Change], expected: &Node) -> Option<Vec<Edit>> {
    let tree = SyntaxTree::read(text).ok()?;
    let mut edits_with_depth: Vec<(Edit, usize)> = Vec::new();
    for change in coalesce_changes(before, changes, expected) {
        if let Change::Set(path, value) = &change
            && before.at(path).is_some_and(|old| old.is_same(value))
        {
            continue;
        }
        let depth = change.path().steps().len();
        let edits = edits_for_change(&tree, &change, before, EditStrategy::Preferred).ok()?;
        edits_with_depth.extend(edits.into_iter().map(|edit| (edit, depth)));
    }
    let edits = sort_edits(&edits_with_depth);
    if has_overlap(&edits) {
        return None;
    }
    let after = parse_document(&apply(text, &edits)).ok()?;
    after.is_same(expected).then_some(edits)
}

/// Sorts edits by range. Of two insertions at the same offset, the one into the more deeply nested collection is first.
fn sort_edits(edits_with_depth: &[(Edit, usize)]) -> Vec<Edit> {
    let mut sorted: Vec<&(Edit, usize)> = edits_with_depth.iter().collect();
    sorted.sort_by_key(|((range, _), depth)| (range.start, range.end, std::cmp::Reverse(*depth)));
    sorted.into_iter().map(|(edit, _depth)| edit.clone()).collect()
}

/// Returns true if two neighbouring edits replace the same text. Several insertions at one offset do not overlap.
fn has_overlap(sorted_edits: &[Edit]) -> bool {
    sorted_edits.windows(2).any(|pair| matches!(pair, [(left, _), (right, _)] if left.end > right.start))
}

/// Returns a single edit that turns `before` into `after`. It replaces the text between their common prefix and suffix.
fn single_diff_edit(before: &str, after: &str) -> Edit {
    let prefix_len = common_byte_len(before.chars(), after.chars());
    let old_rest = before.get(prefix_len..).unwrap_or_default();
    let new_rest = after.get(prefix_len..).unwrap_or_default();
    let suffix_len = common_byte_len(old_rest.chars().rev(), new_rest.chars().rev());
    let replacement = new_rest.get(..new_rest.len() - suffix_len).unwrap_or_default();
    (prefix_len..before.len() - suffix_len, replacement.to_owned())
}

/// Returns the UTF-8 length of the leading characters that are equal in both sequences.
fn common_byte_len(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    left.zip(right).take_while(|(a, b)| a == b).map(|(ch, _)| ch.len_utf8()).sum()
}

/// Applies edits to a text in range order. Skips an edit that is out of bounds or overlaps an earlier one.
pub fn apply(text: &str, edits: &[Edit]) -> String {
    let mut sorted: Vec<&Edit> = edits.iter().collect();
    sorted.sort_by_key(|(range, _)| (range.start, range.end));

    let mut out = String::with_capacity(text.len() + edits.iter().map(|(_, new)| new.len()).sum::<usize>());
    let mut offset = 0;
    for (range, new) in sorted {
        if range.end > text.len() {
            continue;
        }
        // If the edit overlaps the previous one, `range.start` is less than `offset` and there is no such slice.
        let Some(kept) = text.get(offset..range.start) else { continue };
        out.push_str(kept);
        out.push_str(new);
        offset = range.end;
    }
    out.push_str(text.get(offset..).unwrap_or_default());
    out
}

/// Where and how an edit is placed. `Fallback` is tried if the `Preferred` edit does not reparse to the expected value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EditStrategy {
    /// Appends a new key to its mapping, and edits only the changed lines of a literal block scalar.
    Preferred,
    /// Prepends a new key to its mapping, and replaces a literal block scalar entirely.
    Fallback,
}

fn parse_document(text: &str) -> Result<Node, CannotEdit> {
    let source = Sources::new().add("", "");
    parse(source, text, Span::new(0, text.len()), Duplicates::LastWins).map_err(|_| CannotEdit::Unreadable)
}

/// Translates one change into text edits, without verifying them. `before` is the parsed value of the document.
fn edits_for_change(
    tree: &SyntaxTree<'_>,
    change: &Change,
    before: &Node,
    strategy: EditStrategy,
) -> Result<Vec<Edit>, CannotEdit> {
    let steps = change.path().steps();
    match change {
        Change::Set(path, value) => {
            // If parents are missing, set the outermost missing one to a value that contains the rest of the path.
            let (target, nested_value) = hoist_to_missing_step(before, path, value);
            if before.at(&target).is_some() {
                set::plan_replacement(tree, target.steps(), &nested_value, strategy)
            } else {
                insert::plan_insertion(tree, target.steps(), &nested_value, strategy)
            }
        }
        Change::Insert(_, value) => insert::plan_insertion(tree, steps, value, strategy),
        Change::Replace(_, items) if !items.is_empty() => insert::plan_splice(tree, steps, items, SpliceMode::Replace),
        // Replacing an item with no items removes it.
        Change::Remove(_) | Change::Replace(..) => remove::plan_removal(tree, steps),
        Change::Follow(_, items) if items.is_empty() => Ok(Vec::new()),
        Change::Follow(_, items) => insert::plan_splice(tree, steps, items, SpliceMode::InsertAfter),
    }
}

/// Shortens `path` so that only its last step is missing in `before`. Wraps `value` in one mapping or list for each
/// removed step. For example, if `a` is missing, `a.b = 1` becomes `a = {b: 1}`.
fn hoist_to_missing_step(before: &Node, path: &FieldPath, value: &Node) -> (FieldPath, Node) {
    let (mut path, mut value) = (path.clone(), value.clone());
    while before.at(&path).is_none() {
        let mut parent = path.clone();
        let Some(step) = parent.pop() else { break };
        let parent_can_hold_step = before.at(&parent).is_some_and(|node| change::can_hold_child(node, &step));
        if parent_can_hold_step {
            break;
        }
        path = parent;
        value = change::wrap_in_collection(step, value);
    }
    (path, value)
}
