//! Removes a key or list item, together with its attached comments.

use super::tree::SyntaxTree;
use super::{CannotEdit, Edit, set};
use crate::yaml::{Mapping, Node, Step};

/// Returns the edits that remove the key or list item at the path `steps`, and the comments attached to it.
pub(super) fn plan_removal(tree: &SyntaxTree<'_>, steps: &[Step]) -> Result<Vec<Edit>, CannotEdit> {
    let target = tree.resolve(steps)?;
    let (parent, index) = target.parent.ok_or(CannotEdit::NoSuchPlace)?;
    let (_, parent_steps) = steps.split_last().ok_or(CannotEdit::NoSuchPlace)?;
    if parent.children.len() == 1 {
        // Removing the last entry must leave `{}` or `[]`, because an empty value is null.
        let empty = if parent.is_mapping { Node::generated(Mapping::new()) } else { Node::generated(Vec::new()) };
        return set::replace_value(tree, &tree.resolve(parent_steps)?, &empty);
    }
    if target.is_in_flow {
        // Remove one adjacent comma too.
        let range = match parent.children.get(index + 1) {
            Some(next) => target.node.start()..next.start(),
            None => parent.child(index - 1)?.range.end..target.node.range.end,
        };
        return Ok(vec![(range, String::new())]);
    }
    let (entry, end) = tree.entry_position_and_end(parent, index)?;
    let follows_list_dash = !tree.line_prefix(entry.start).trim_start().is_empty();
    let is_first_in_document = parent_steps.is_empty() && index == 0;
    let range = if follows_list_dash {
        // The key shares its line with a dash, as in `- a: 1`. Keep the dash, and move the next entry up to it.
        let rest = tree.text.get(end..).unwrap_or_default();
        let next_entry_start = end + rest.len() - rest.trim_start().len();
        entry.start..next_entry_start
    } else if is_first_in_document {
        // Keep the comments above the first key: they are the document's header.
        tree.line_start(entry.start)..tree.next_line_start(end)
    } else {
        tree.attached_comments_start(entry.start)..tree.next_line_start(end)
    };
    Ok(vec![(range, String::new())])
}
