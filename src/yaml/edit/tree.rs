//! The syntax tree of a document, with the byte range of every key and value.

use std::ops::Range;

use super::CannotEdit;
use crate::yaml::event::{self, Event, SpannedEvent};
use crate::yaml::{Step, scalar};

/// A value as it appears in the source text.
#[derive(Default)]
pub(super) struct SyntaxNode {
    /// The byte range, excluding any anchor or tag. The range of a block collection spans its children.
    pub(super) range: Range<usize>,
    /// The key, if the parent is a mapping.
    pub(super) key: Option<Key>,
    /// The items of a list, or the values of a mapping.
    pub(super) children: Vec<SyntaxNode>,
    pub(super) is_mapping: bool,
    pub(super) is_flow: bool,
    /// Why this node and its descendants cannot be edited: a tag, an anchor or an alias.
    edit_error: Option<CannotEdit>,
}

/// A mapping key as it appears in the source text.
pub(super) struct Key {
    pub(super) range: Range<usize>,
    /// The text of the key; `None` for an alias, and for a key with a tag or an anchor.
    name: Option<String>,
    /// Whether this is the merge key `<<`.
    pub(super) is_merge: bool,
}

/// The source text of a document, and the byte ranges of its keys and values.
pub(super) struct SyntaxTree<'a> {
    pub(super) text: &'a str,
    root: SyntaxNode,
}

/// The node that a path resolves to.
pub(super) struct ResolvedNode<'a> {
    pub(super) node: &'a SyntaxNode,
    /// The parent collection, and the node's index in it.
    pub(super) parent: Option<(&'a SyntaxNode, usize)>,
    /// Whether any ancestor is a flow collection.
    pub(super) is_in_flow: bool,
}

impl<'a> SyntaxTree<'a> {
    /// Parses a document into a syntax tree. The root of an empty document is an empty range at the end of the text.
    pub(super) fn read(text: &'a str) -> Result<Self, CannotEdit> {
        let root = SyntaxNode { range: text.len()..text.len(), ..SyntaxNode::default() };
        let mut builder = Builder { root, stack: Vec::new() };
        let sink = |spanned: SpannedEvent<'_>| {
            builder.handle_event(&spanned);
            Ok(())
        };
        event::read(text, 0..text.len(), sink).map_err(|_| CannotEdit::Unreadable)?;
        Ok(Self { text, root: builder.root })
    }

    /// Resolves a path. Fails at tags, anchors, aliases, merge keys and duplicate keys.
    pub(super) fn resolve(&self, steps: &[Step]) -> Result<ResolvedNode<'_>, CannotEdit> {
        let mut target = ResolvedNode { node: self.root.ensure_editable()?, parent: None, is_in_flow: false };
        for step in steps {
            let index = target.node.child_index(step)?;
            let node = target.node.child(index)?.ensure_editable()?;
            target = ResolvedNode {
                node,
                parent: Some((target.node, index)),
                is_in_flow: target.is_in_flow || target.node.is_flow,
            };
        }
        Ok(target)
    }
}

impl SyntaxNode {
    pub(super) fn child(&self, index: usize) -> Result<&Self, CannotEdit> {
        self.children.get(index).ok_or(CannotEdit::NoSuchPlace)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &Key> {
        self.children.iter().filter_map(|child| child.key.as_ref())
    }

    /// Returns the start offset of the key, or of the value if there is no key.
    pub(super) fn start(&self) -> usize {
        self.key.as_ref().map_or(self.range.start, |key| key.range.start)
    }

    fn ensure_editable(&self) -> Result<&Self, CannotEdit> {
        match self.edit_error {
            Some(error) => Err(error),
            None => Ok(self),
        }
    }

    /// Returns the index of the child at `step`. Fails if the key is missing or duplicated, or if a merge key or a key
    /// with an unknown name could override it.
    fn child_index(&self, step: &Step) -> Result<usize, CannotEdit> {
        let name = match step {
            Step::Index(_) if self.is_mapping => return Err(CannotEdit::NoSuchPlace),
            Step::Index(index) => return Ok(*index),
            Step::Key(name) => name,
        };
        if self.keys().any(|key| key.is_merge || key.name.is_none()) {
            return Err(CannotEdit::Merged);
        }
        let mut matches = self.keys().enumerate().filter(|(_, key)| key.name.as_ref() == Some(name));
        let (index, _) = matches.next().ok_or(CannotEdit::NoSuchPlace)?;
        if matches.next().is_some() { Err(CannotEdit::Duplicated) } else { Ok(index) }
    }
}

/// Builds a syntax tree from parser events.
struct Builder {
    root: SyntaxNode,
    /// The stack of unfinished collections, each with the key whose value comes next.
    stack: Vec<(SyntaxNode, Option<Key>)>,
}

impl Builder {
    /// Adds one parser event to the tree. Only a scalar can name a key, so other nodes are attached with an empty text.
    fn handle_event(&mut self, spanned: &SpannedEvent<'_>) {
        let has_anchor = spanned.anchor != 0;
        let edit_error = if spanned.tag.is_some() {
            Some(CannotEdit::Tagged)
        } else if has_anchor || matches!(spanned.event, Event::Alias(_)) {
            Some(CannotEdit::Aliased)
        } else {
            None
        };
        let node =
            SyntaxNode { range: spanned.range.clone(), is_flow: spanned.is_flow, edit_error, ..SyntaxNode::default() };
        match &spanned.event {
            Event::Scalar { text, is_plain } => self.attach(node, text, *is_plain),
            Event::Alias(_) => self.attach(node, "", true),
            Event::SequenceStart => self.stack.push((node, None)),
            Event::MappingStart => self.stack.push((SyntaxNode { is_mapping: true, ..node }, None)),
            Event::End => {
                let Some((mut collection, _pending_key)) = self.stack.pop() else { return };
                let last_child_end = collection.children.last().map_or(collection.range.start, |child| child.range.end);
                collection.range.end = if collection.is_flow { spanned.range.end } else { last_child_end };
                self.attach(collection, "", true);
            }
        }
    }

    /// Attaches a completed node to its parent. `text` is used only if the node is a key.
    fn attach(&mut self, node: SyntaxNode, text: &str, is_plain: bool) {
        let Some((parent, pending_key)) = self.stack.last_mut() else {
            self.root = node;
            return;
        };
        let is_key = parent.is_mapping && pending_key.is_none();
        if is_key {
            let name = match node.edit_error {
                // A key with a tag or an anchor, or an alias, cannot be looked up by name.
                Some(_) => None,
                None if is_plain => scalar::key_to_string(scalar::resolve_plain(text)).ok(),
                None => Some(text.to_owned()),
            };
            *pending_key = Some(Key { range: node.range, name, is_merge: text == "<<" });
        } else {
            parent.children.push(SyntaxNode { key: pending_key.take(), ..node });
        }
    }
}
