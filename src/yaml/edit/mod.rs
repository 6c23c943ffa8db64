//! Changes a document where it stands: everything that is not meant keeps its bytes.
//!
//! A change becomes a list of replaced byte ranges. Inserted text follows the line ends and the indentation around it.
//!
//! Comments: one behind a value belongs to its key, and stays when the value is replaced. Lines of comments directly
//! above a key or item, in its column, belong to it and go with it; a blank line ends them. Above the first key of the
//! document they are its header, and stay.
//!
//! **Invariant:** no edit is returned before the edited text was read again and gave the planned value.

mod between;
mod change;
mod insert;
mod place;
mod remove;
mod set;
mod tree;

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

pub use between::between;
pub use change::Change;

use super::{Duplicates, FieldPath, Node, Step, parse};
use crate::diagnostic::source::{Sources, Span, in_order};
use crate::macros::words;
use insert::Old;
use tree::Tree;

/// A range of bytes with the text that replaces it.
pub type Edit = (Range<usize>, String);

words! {
    /// Why a document cannot be changed where it stands; the caller writes it anew.
    CannotEdit {
        /// The document cannot be read.
        Unreadable = "the document cannot be read",
        /// The path leads through a value that is neither a mapping nor a list, or to no item of a list.
        NoSuchPlace = "the path leads nowhere",
        /// An anchor or alias stands at the place or above it.
        Aliased = "an anchor or alias stands there",
        /// A merge key stands in a mapping on the path.
        Merged = "a merge key stands there",
        /// A tag stands at the place or above it.
        Tagged = "a tag stands there",
        /// The key stands twice.
        Duplicated = "the key stands there twice",
        /// The key is written behind a `?`, or the value otherwise unlike `key: value` and `- item`.
        UnusualLayout = "the layout there is unusual",
        /// The edited text would not give the planned value.
        NotReadBack = "the edited text would mean something else",
    }
}

impl fmt::Display for CannotEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())
    }
}

/// Returns the edits that bring one change to a document; none when it holds the value already.
///
/// # Errors
///
/// Nothing is returned that was not read back as planned.
pub fn plan(text: &str, change: &Change) -> Result<Vec<Edit>, CannotEdit> {
    let before = read(text)?;
    let mut planned = before.clone();
    change.apply(&mut planned)?;
    if planned.is_same(&before) {
        return Ok(Vec::new());
    }
    let tree = Tree::read(text)?;
    let mut last = CannotEdit::NotReadBack;
    for attempt in [Attempt::First, Attempt::Second] {
        match edits(&tree, change, &before, attempt) {
            Ok(edits) if read(&apply(text, &edits)).is_ok_and(|after| after.is_same(&planned)) => return Ok(edits),
            Ok(_) => last = CannotEdit::NotReadBack,
            Err(error) => last = error,
        }
    }
    Err(last)
}

/// Returns the document with all changes, each planned on the result of the one before.
///
/// # Errors
///
/// The first change that cannot be made ends it; the document is then to be written anew with all of them.
pub fn edited(text: &str, changes: &[Change]) -> Result<String, CannotEdit> {
    let (first, rest) = match changes {
        [] => return Ok(text.to_owned()),
        [change] => return Ok(apply(text, &plan(text, change)?)),
        changes => changes.split_at(changes.len() / 2),
    };
    // Most changes can be made at once, and only few have to wait for others.
    let before = read(text)?;
    let mut planned = before.clone();
    changes.iter().try_for_each(|change| change.apply(&mut planned))?;
    match together(text, &before, changes, &planned) {
        Some(edits) => Ok(apply(text, &edits)),
        None => edited(&edited(text, first)?, rest),
    }
}

/// Returns the edits that bring all changes to a document at once; `before` is its tree, `planned` what it must become.
///
/// # Errors
///
/// Why the changes cannot be made where they stand; the document is then to be written anew with all of them.
pub fn plan_all(text: &str, before: &Node, changes: &[Change], planned: &Node) -> Result<Vec<Edit>, CannotEdit> {
    if planned.is_same(before) {
        return Ok(Vec::new());
    }
    if let Some(edits) = together(text, before, changes, planned) {
        return Ok(edits);
    }
    let (first, rest) = changes.split_at(changes.len() / 2);
    let after = edited(&edited(text, first)?, rest)?;
    if !read(&after)?.is_same(planned) {
        return Err(CannotEdit::NotReadBack);
    }
    Ok(vec![difference(text, &after)])
}

/// Prepares changes to be made at once. Each moves up to the highest place that is missing, and those that then set
/// the same place become one.
fn merged(before: &Node, changes: &[Change], planned: &Node) -> Vec<Change> {
    let raised = |change: &Change| match change {
        Change::Set(path, value) => appended(before, path, value).unwrap_or_else(|| {
            let (path, value) = nearest(before, path, value);
            Change::Set(path, value)
        }),
        _ => change.clone(),
    };
    let mut merged: Vec<Change> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for change in changes.iter().map(raised) {
        let first = places.get(&change.path().to_string()).and_then(|first| merged.get_mut(*first));
        if let (Some(Change::Set(_, value)), Change::Set(..), Some(together)) =
            (first, &change, planned.at(change.path()))
        {
            value.clone_from(together);
        } else {
            places.insert(change.path().to_string(), merged.len());
            merged.push(change);
        }
    }
    merged
}

/// Turns a change that appends to a list into an insertion at its old end, so that it needs no earlier one.
fn appended(before: &Node, path: &FieldPath, value: &Node) -> Option<Change> {
    let mut list = path.clone();
    let Some(Step::Index(index)) = list.pop() else { return None };
    let length = before.at(&list)?.as_sequence()?.len();
    (index >= length).then(|| Change::Insert(list.index(length), value.clone()))
}

/// Plans every change on the same text; nothing when that cannot be, or would not be read as planned.
fn together(text: &str, before: &Node, changes: &[Change], planned: &Node) -> Option<Vec<Edit>> {
    let tree = Tree::read(text).ok()?;
    let mut all: Vec<(Edit, usize)> = Vec::new();
    let is_new = |change: &Change| match change {
        Change::Set(path, value) => !before.at(path).is_some_and(|old| old.is_same(value)),
        _ => true,
    };
    for change in merged(before, changes, planned).into_iter().filter(is_new) {
        let depth = change.path().steps().len();
        all.extend(edits(&tree, &change, before, Attempt::First).ok()?.into_iter().map(|edit| (edit, depth)));
    }
    // What is new at the end of an inner collection stands before what is new behind it.
    let places = all.iter().map(|((range, _), depth)| [range.start, range.end, usize::MAX - depth]);
    let all: Vec<Edit> =
        in_order(places).into_iter().filter_map(|number| all.get(number)).map(|(edit, _)| edit.clone()).collect();
    let is_apart = |pair: &[Edit]| match pair {
        [(one, _), (other, _)] => one.end <= other.start && (one != other || one.is_empty()),
        _ => true,
    };
    let is_sound = || read(&apply(text, &all)).is_ok_and(|after| after.is_same(planned));
    (all.windows(2).all(is_apart) && is_sound()).then_some(all)
}

/// Returns the one edit that turns a text into another.
fn difference(before: &str, after: &str) -> Edit {
    let same = |(a, b): &(char, char)| a == b;
    let head: usize = before.chars().zip(after.chars()).take_while(same).map(|(a, _)| a.len_utf8()).sum();
    let (old, new) = (before.get(head..).unwrap_or_default(), after.get(head..).unwrap_or_default());
    let tail: usize = old.chars().rev().zip(new.chars().rev()).take_while(same).map(|(a, _)| a.len_utf8()).sum();
    let new = new.get(..new.len() - tail).unwrap_or_default();
    (head..before.len() - tail, new.to_owned())
}

/// Returns a text with its edits made; edits that overlap an earlier one are left out.
pub fn apply(text: &str, edits: &[Edit]) -> String {
    let sorted = in_order(edits.iter().map(|(range, _)| [range.start, range.end, 0]));
    let mut out = String::with_capacity(text.len() + edits.iter().map(|(_, new)| new.len()).sum::<usize>());
    let mut done = 0;
    let sorted = sorted.into_iter().filter_map(|number| edits.get(number));
    for (range, new) in sorted.filter(|(range, _)| range.end <= text.len()) {
        let Some(kept) = text.get(done..range.start) else { continue };
        out.push_str(kept);
        out.push_str(new);
        done = range.end;
    }
    out.push_str(text.get(done..).unwrap_or_default());
    out
}

/// Where a new entry goes: last in its collection, and if that reads back wrong, first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Attempt {
    First,
    Second,
}

fn read(text: &str) -> Result<Node, CannotEdit> {
    let source = Sources::new().add("", "");
    parse(source, text, Span::new(0, text.len()), Duplicates::LastWins).map_err(|_| CannotEdit::Unreadable)
}

fn edits(tree: &Tree<'_>, change: &Change, before: &Node, attempt: Attempt) -> Result<Vec<Edit>, CannotEdit> {
    let steps = change.path().steps();
    match change {
        Change::Set(path, value) => {
            let (path, value) = nearest(before, path, value);
            let edits = if before.at(&path).is_some() { set::edits } else { insert::edits };
            edits(tree, path.steps(), &value, attempt)
        }
        Change::Insert(_, value) => insert::edits(tree, steps, value, attempt),
        Change::Replace(_, items) if !items.is_empty() => insert::splice(tree, steps, items, Old::Replaced),
        Change::Remove(_) | Change::Replace(..) => remove::edits(tree, steps),
        Change::Follow(_, items) if items.is_empty() => Ok(Vec::new()),
        Change::Follow(_, items) => insert::splice(tree, steps, items, Old::Followed),
    }
}

/// Returns the highest missing step of a path, with the value that it gets so that the path exists.
fn nearest(before: &Node, path: &FieldPath, value: &Node) -> (FieldPath, Node) {
    let (mut path, mut value) = (path.clone(), value.clone());
    while before.at(&path).is_none() {
        let mut parent = path.clone();
        let Some(step) = parent.pop() else { break };
        if before.at(&parent).is_some_and(|parent| change::is_container(parent, &step)) {
            break;
        }
        (path, value) = (parent, change::wrap(step, value));
    }
    (path, value)
}
