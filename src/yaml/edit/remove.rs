//! Takes a key or an item away, with the comments that belong to it.

use super::tree::Tree;
use super::{CannotEdit, Edit, set};
use crate::yaml::{Mapping, Node, Step};

pub(super) fn edits(tree: &Tree<'_>, steps: &[Step]) -> Result<Vec<Edit>, CannotEdit> {
    let found = tree.find(steps)?;
    let ((parent, position), (_, above)) = found.parent.zip(steps.split_last()).ok_or(CannotEdit::NoSuchPlace)?;
    if parent.children.len() == 1 {
        // The last entry leaves an empty collection: an empty place would mean null.
        let empty = if parent.is_mapping { Node::generated(Mapping::new()) } else { Node::generated(Vec::new()) };
        return set::replace(tree, &tree.find(above)?, &empty);
    }
    if found.is_in_flow {
        // One of its commas goes with it.
        let range = match parent.children.get(position + 1) {
            Some(next) => found.part.start()..next.start(),
            None => parent.child(position - 1)?.range.end..found.part.range.end,
        };
        return Ok(vec![(range, String::new())]);
    }
    let (slot, end) = tree.extent(parent, position)?;
    let range = if !tree.before(slot.start).trim_start().is_empty() {
        // `- a: 1` keeps its dash: what follows moves up behind it.
        let rest = tree.text.get(end..).unwrap_or_default();
        slot.start..end + rest.len() - rest.trim_start().len()
    } else if above.is_empty() && position == 0 {
        // The comments above it are the header of the document.
        tree.line_start(slot.start)..tree.next_line(end)
    } else {
        tree.owned_start(slot.start)..tree.next_line(end)
    };
    Ok(vec![(range, String::new())])
}
