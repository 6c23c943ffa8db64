//! Adds a key to a mapping or items to a list.

use super::tree::{Part, Tree};
use super::{Attempt, CannotEdit, Edit, change, set};
use crate::yaml::{Node, Step, write};

pub(super) fn edits(tree: &Tree<'_>, steps: &[Step], value: &Node, attempt: Attempt) -> Result<Vec<Edit>, CannotEdit> {
    let (step, above) = steps.split_last().ok_or(CannotEdit::NoSuchPlace)?;
    let found = tree.find(above)?;
    let parent = found.part;
    if parent.children.is_empty() && !found.is_in_flow && !(parent.is_flow && above.is_empty()) {
        return set::replace(tree, &found, &change::wrap(step.clone(), value.clone()));
    }
    if parent.keys().any(|key| key.is_merge) {
        return Err(CannotEdit::Merged);
    }
    let position = match (step, attempt) {
        (Step::Index(index), _) => *index,
        (Step::Key(_), Attempt::First) => parent.children.len(),
        (Step::Key(_), Attempt::Second) => 0,
    };
    if found.is_in_flow || parent.is_flow {
        return Ok(vec![flow(parent, step, value, position)]);
    }
    let first = tree.slot(parent, 0)?;
    let (mut entry, blanks) = (String::new(), " ".repeat(first.column));
    match step {
        Step::Key(name) => write::push_entry(&mut entry, name, value, first.column),
        Step::Index(_) => write::push_items(&mut entry, std::slice::from_ref(value), first.column),
    }
    let Some(before) = position.checked_sub(1) else {
        return Ok(vec![tree.edit(first.start..first.start, &format!("{entry}\n{blanks}"))]);
    };
    let (_, end) = tree.extent(parent, before)?;
    Ok(vec![tree.edit(end..end, &format!("\n{blanks}{entry}"))])
}

fn flow(parent: &Part, step: &Step, value: &Node, position: usize) -> Edit {
    let mut text = String::new();
    if let Step::Key(name) = step {
        write::push_flow_key(&mut text, name);
    }
    text.push_str(&write::flow(value));
    let inside = parent.range.start + 1;
    match position.checked_sub(1).and_then(|before| parent.children.get(before)) {
        Some(before) => (before.range.end..before.range.end, format!(", {text}")),
        None if parent.children.is_empty() => (inside..parent.range.end.saturating_sub(1), text),
        None => (inside..inside, format!("{text}, ")),
    }
}

/// What becomes of the item at which others are put in.
#[derive(Clone, Copy)]
pub(super) enum Old {
    Replaced,
    Followed,
}

/// Puts several items in the place of one, or behind it.
pub(super) fn splice(tree: &Tree<'_>, steps: &[Step], items: &[Node], old: Old) -> Result<Vec<Edit>, CannotEdit> {
    let found = tree.find(steps)?;
    let (parent, position) = found.parent.ok_or(CannotEdit::NoSuchPlace)?;
    if found.is_in_flow {
        let (range, text) = (&found.part.range, items.iter().map(write::flow).collect::<Vec<_>>().join(", "));
        return Ok(vec![match old {
            Old::Replaced => (range.clone(), text),
            Old::Followed => (range.end..range.end, format!(", {text}")),
        }]);
    }
    let (slot, end) = tree.extent(parent, position)?;
    let (start, mut text) = match old {
        Old::Replaced => (slot.start, String::new()),
        Old::Followed => (end, format!("\n{}", " ".repeat(slot.column))),
    };
    write::push_items(&mut text, items, slot.column);
    Ok(vec![tree.edit(start..end, &text)])
}
