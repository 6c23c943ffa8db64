//! Adds a key to a mapping or items to a list.

use super::tree::{SyntaxNode, SyntaxTree};
use super::{CannotEdit, Edit, EditStrategy, change, set};
use crate::yaml::{Node, Step, write};

/// Returns the edits that add `value` as a new key or list item at the path `steps`.
pub(super) fn plan_insertion(
    tree: &SyntaxTree<'_>,
    steps: &[Step],
    value: &Node,
    strategy: EditStrategy,
) -> Result<Vec<Edit>, CannotEdit> {
    let (step, parent_steps) = steps.split_last().ok_or(CannotEdit::NoSuchPlace)?;
    let target = tree.resolve(parent_steps)?;
    let parent = target.node;
    let is_flow_root = parent.is_flow && parent_steps.is_empty();
    let must_stay_flow = target.is_in_flow || is_flow_root;
    // An empty parent is rewritten in block style, unless the surrounding document uses flow style.
    if parent.children.is_empty() && !must_stay_flow {
        return set::replace_value(tree, &target, &change::wrap_in_collection(step.clone(), value.clone()));
    }
    // Lists have no keys, and scanning a long one for every appended item would take quadratic time.
    if matches!(step, Step::Key(_)) && parent.keys().any(|key| key.is_merge) {
        return Err(CannotEdit::Merged);
    }
    // A new key goes last. If that edit does not reparse correctly, the fallback strategy puts it first.
    let index = match (step, strategy) {
        (Step::Index(index), _) => *index,
        (Step::Key(_), EditStrategy::Preferred) => parent.children.len(),
        (Step::Key(_), EditStrategy::Fallback) => 0,
    };
    if target.is_in_flow || parent.is_flow {
        return Ok(vec![flow_insertion_edit(parent, step, value, index)]);
    }
    let first_entry = tree.entry_position(parent, 0)?;
    let indent = " ".repeat(first_entry.column);
    let mut entry = String::new();
    match step {
        Step::Key(name) => write::push_entry(&mut entry, name, value, first_entry.column),
        Step::Index(_) => write::push_items(&mut entry, std::slice::from_ref(value), first_entry.column),
    }
    let Some(previous_index) = index.checked_sub(1) else {
        // Insert before the first entry, which moves to a new line.
        return Ok(vec![tree.build_edit(first_entry.start..first_entry.start, &format!("{entry}\n{indent}"))]);
    };
    let (_, end) = tree.entry_position_and_end(parent, previous_index)?;
    Ok(vec![tree.build_edit(end..end, &format!("\n{indent}{entry}"))])
}

/// Returns the edit that inserts `value` as child number `index` of a flow collection (`{…}` or `[…]`).
fn flow_insertion_edit(parent: &SyntaxNode, step: &Step, value: &Node, index: usize) -> Edit {
    let mut text = String::new();
    if let Step::Key(name) = step {
        write::push_flow_key(&mut text, name);
    }
    text.push_str(&write::flow(value));
    let after_bracket = parent.range.start + 1;
    if parent.children.is_empty() {
        // Replace any whitespace between the brackets.
        let closing_bracket = parent.range.end.saturating_sub(1);
        return (after_bracket..closing_bracket, text);
    }
    let previous_sibling = index.checked_sub(1).and_then(|previous_index| parent.children.get(previous_index));
    match previous_sibling {
        Some(previous) => (previous.range.end..previous.range.end, format!(", {text}")),
        None => (after_bracket..after_bracket, format!("{text}, ")),
    }
}

/// Whether new list items replace an existing item or are inserted after it.
#[derive(Clone, Copy)]
pub(super) enum SpliceMode {
    Replace,
    InsertAfter,
}

/// Replaces a list item with `items`, or inserts them after it.
pub(super) fn plan_splice(
    tree: &SyntaxTree<'_>,
    steps: &[Step],
    items: &[Node],
    mode: SpliceMode,
) -> Result<Vec<Edit>, CannotEdit> {
    let target = tree.resolve(steps)?;
    let (parent, index) = target.parent.ok_or(CannotEdit::NoSuchPlace)?;
    if target.is_in_flow {
        let range = &target.node.range;
        let text = items.iter().map(write::flow).collect::<Vec<_>>().join(", ");
        return Ok(vec![match mode {
            SpliceMode::Replace => (range.clone(), text),
            SpliceMode::InsertAfter => (range.end..range.end, format!(", {text}")),
        }]);
    }
    let (entry, end) = tree.entry_position_and_end(parent, index)?;
    let (start, mut text) = match mode {
        SpliceMode::Replace => (entry.start, String::new()),
        SpliceMode::InsertAfter => (end, format!("\n{}", " ".repeat(entry.column))),
    };
    write::push_items(&mut text, items, entry.column);
    Ok(vec![tree.build_edit(start..end, &text)])
}
