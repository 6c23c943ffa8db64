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
pub use diff::diff;

use super::{Duplicates, FieldPath, Node, Step, parse};
use crate::diagnostic::source::{Sources, Span, sorted_indexes};
use crate::macros::string_enum;
use insert::SpliceMode;
use tree::SyntaxTree;

#[cfg(not(test))]
#[doc(hidden)]
pub use crate::compat::yaml_edit::*;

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
pub fn plan(text: &str, change: &Change) -> Result<Vec<Edit>, CannotEdit> {
    let before = parse_document(text)?;
    let mut expected = before.clone();
    change.apply(&mut expected)?;
    if expected.is_same(&before) {
        return Ok(Vec::new());
    }
    let tree = SyntaxTree::read(text)?;
    // `NotReadBack` means a failed round trip: the edited text does not parse to `expected`.
    let mut last_error = CannotEdit::NotReadBack;
    for strategy in [EditStrategy::Preferred, EditStrategy::Fallback] {
        match edits_for_change(&tree, change, &before, strategy) {
            Ok(edits) if parse_document(&apply(text, &edits)).is_ok_and(|after| after.is_same(&expected)) => {
                return Ok(edits);
            }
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
    let (first_half, second_half) = match changes {
        [] => return Ok(text.to_owned()),
        [change] => return Ok(apply(text, &plan(text, change)?)),
        changes => changes.split_at(changes.len() / 2),
    };
    // First try to plan all changes against the original text: few changes depend on earlier ones.
    let before = parse_document(text)?;
    let mut expected = before.clone();
    changes.iter().try_for_each(|change| change.apply(&mut expected))?;
    match plan_batch(text, &before, changes, &expected) {
        Some(edits) => Ok(apply(text, &edits)),
        // Some changes depend on earlier ones. Apply the two halves in turn.
        None => apply_changes(&apply_changes(text, first_half)?, second_half),
    }
}

/// Returns the edits that apply all changes to a document. `before` is the parsed `text`, and `expected` is the tree
/// after the changes.
///
/// # Errors
///
/// Fails if the changes cannot be made in place. The caller must then reserialize the changed tree.
pub fn plan_all(text: &str, before: &Node, changes: &[Change], expected: &Node) -> Result<Vec<Edit>, CannotEdit> {
    if expected.is_same(before) {
        return Ok(Vec::new());
    }
    if let Some(edits) = plan_batch(text, before, changes, expected) {
        return Ok(edits);
    }
    // Some changes depend on earlier ones. Apply the two halves in turn, and return the overall difference as one edit.
    let (first_half, second_half) = changes.split_at(changes.len() / 2);
    let after = apply_changes(&apply_changes(text, first_half)?, second_half)?;
    if !parse_document(&after)?.is_same(expected) {
        return Err(CannotEdit::NotReadBack);
    }
    Ok(vec![single_diff_edit(text, &after)])
}

/// Makes the changes independent of each other, so that all can be planned against the original text.
///
/// The path of each `Set` is cut after its first missing key or index. If several `Set` changes then have the same
/// path, they are merged.
fn coalesce_changes(before: &Node, changes: &[Change], expected: &Node) -> Vec<Change> {
    let make_independent = |change: &Change| match change {
        Change::Set(path, value) => append_as_insert(before, path, value).unwrap_or_else(|| {
            let (path, value) = hoist_to_missing_step(before, path, value);
            Change::Set(path, value)
        }),
        _ => change.clone(),
    };
    let mut merged: Vec<Change> = Vec::new();
    let mut index_by_path: BTreeMap<String, usize> = BTreeMap::new();
    for change in changes.iter().map(make_independent) {
        let earlier_change = index_by_path.get(&change.path().to_string()).and_then(|index| merged.get_mut(*index));
        if matches!(change, Change::Set(..))
            && let Some(Change::Set(_, earlier_value)) = earlier_change
            && let Some(final_value) = expected.at(change.path())
        {
            // Two changes set the same path. Keep only the earlier one, and give it the final value.
            earlier_value.clone_from(final_value);
        } else {
            index_by_path.insert(change.path().to_string(), merged.len());
            merged.push(change);
        }
    }
    merged
}

/// Turns an append into an insertion at the list's original end, so that it does not depend on earlier appends. Returns
/// `None` if setting `path` does not append to a list in `before`.
fn append_as_insert(before: &Node, path: &FieldPath, value: &Node) -> Option<Change> {
    let mut list = path.clone();
    let Some(Step::Index(index)) = list.pop() else { return None };
    let length = before.at(&list)?.as_sequence()?.len();
    (index >= length).then(|| Change::Insert(list.index(length), value.clone()))
}

/// Plans all changes against the same text. Returns `None` if that fails or the result does not parse to `expected`.
fn plan_batch(text: &str, before: &Node, changes: &[Change], expected: &Node) -> Option<Vec<Edit>> {
    let tree = SyntaxTree::read(text).ok()?;
    let mut edits_with_depth: Vec<(Edit, usize)> = Vec::new();
    let has_effect = |change: &Change| match change {
        Change::Set(path, value) => !before.at(path).is_some_and(|old| old.is_same(value)),
        _ => true,
    };
    for change in coalesce_changes(before, changes, expected).into_iter().filter(has_effect) {
        let depth = change.path().steps().len();
        edits_with_depth.extend(
            edits_for_change(&tree, &change, before, EditStrategy::Preferred)
                .ok()?
                .into_iter()
                .map(|edit| (edit, depth)),
        );
    }
    // At the same offset, an insertion into an inner collection precedes an insertion into an outer one.
    let sort_keys = edits_with_depth.iter().map(|((range, _), depth)| [range.start, range.end, usize::MAX - depth]);
    let edits: Vec<Edit> = sorted_indexes(sort_keys)
        .into_iter()
        .filter_map(|index| edits_with_depth.get(index))
        .map(|(edit, _)| edit.clone())
        .collect();
    let is_disjoint = |pair: &[Edit]| match pair {
        [(left, _), (right, _)] => left.end <= right.start && (left != right || left.is_empty()),
        _ => true,
    };
    let round_trips = || parse_document(&apply(text, &edits)).is_ok_and(|after| after.is_same(expected));
    (edits.windows(2).all(is_disjoint) && round_trips()).then_some(edits)
}

/// Returns a single edit that turns `before` into `after`. It replaces the text between their common prefix and suffix.
fn single_diff_edit(before: &str, after: &str) -> Edit {
    let same = |(a, b): &(char, char)| a == b;
    let prefix_len: usize = before.chars().zip(after.chars()).take_while(same).map(|(a, _)| a.len_utf8()).sum();
    let (old, new) = (before.get(prefix_len..).unwrap_or_default(), after.get(prefix_len..).unwrap_or_default());
    let suffix_len: usize = old.chars().rev().zip(new.chars().rev()).take_while(same).map(|(a, _)| a.len_utf8()).sum();
    let new = new.get(..new.len() - suffix_len).unwrap_or_default();
    (prefix_len..before.len() - suffix_len, new.to_owned())
}

/// Applies edits to a text, skipping any edit that overlaps an earlier one.
pub fn apply(text: &str, edits: &[Edit]) -> String {
    // Sort by range. `sorted_indexes` takes three sort keys; the third is unused.
    let order = sorted_indexes(edits.iter().map(|(range, _)| [range.start, range.end, 0]));
    let mut out = String::with_capacity(text.len() + edits.iter().map(|(_, new)| new.len()).sum::<usize>());
    let mut offset = 0;
    let sorted = order.into_iter().filter_map(|index| edits.get(index));
    for (range, new) in sorted.filter(|(range, _)| range.end <= text.len()) {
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
            let (path, value) = hoist_to_missing_step(before, path, value);
            let planner = if before.at(&path).is_some() { set::plan_replacement } else { insert::plan_insertion };
            planner(tree, path.steps(), &value, strategy)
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
        if before.at(&parent).is_some_and(|parent| change::can_hold_child(parent, &step)) {
            break;
        }
        (path, value) = (parent, change::wrap_in_collection(step, value));
    }
    (path, value)
}
