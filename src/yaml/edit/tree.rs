//! The written form of a document: what stands where.

use std::ops::Range;

use super::CannotEdit;
use crate::yaml::event::{self, Event, Item};
use crate::yaml::{Step, scalar};

/// A value as it is written.
#[derive(Default)]
pub(super) struct Part {
    /// Its bytes without anchor and tag; a block collection covers its children.
    pub(super) range: Range<usize>,
    /// Its key, if it stands in a mapping.
    pub(super) key: Option<Key>,
    /// The items of a list, or the values of a mapping.
    pub(super) children: Vec<Part>,
    pub(super) is_mapping: bool,
    pub(super) is_flow: bool,
    /// Why nothing at or below it can be changed: a tag, an anchor or an alias.
    obstacle: Option<CannotEdit>,
}

pub(super) struct Key {
    pub(super) range: Range<usize>,
    /// Absent for an alias, and for a key with a tag or an anchor.
    name: Option<String>,
    pub(super) is_merge: bool,
}

pub(super) struct Tree<'a> {
    pub(super) text: &'a str,
    root: Part,
}

/// The part at the end of a path.
pub(super) struct Way<'a> {
    pub(super) part: &'a Part,
    /// The collection around it, and its position there.
    pub(super) parent: Option<(&'a Part, usize)>,
    /// Whether one of the collections above it is in brackets.
    pub(super) is_in_flow: bool,
}

impl<'a> Tree<'a> {
    pub(super) fn read(text: &'a str) -> Result<Self, CannotEdit> {
        let root = Part { range: text.len()..text.len(), ..Part::default() };
        let mut builder = Builder { root, open: Vec::new() };
        let sink = |item: Item<'_>| {
            builder.take(&item);
            Ok(())
        };
        event::read(text, 0..text.len(), sink).map_err(|_| CannotEdit::Unreadable)?;
        Ok(Self { text, root: builder.root })
    }

    /// Follows a path; refuses where a value is not written plainly at the place.
    pub(super) fn find(&self, steps: &[Step]) -> Result<Way<'_>, CannotEdit> {
        let mut way = Way { part: self.root.checked()?, parent: None, is_in_flow: false };
        for step in steps {
            let position = way.part.position(step)?;
            let part = way.part.child(position)?.checked()?;
            way = Way { part, parent: Some((way.part, position)), is_in_flow: way.is_in_flow || way.part.is_flow };
        }
        Ok(way)
    }
}

impl Part {
    pub(super) fn child(&self, position: usize) -> Result<&Self, CannotEdit> {
        self.children.get(position).ok_or(CannotEdit::NoSuchPlace)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &Key> {
        self.children.iter().filter_map(|child| child.key.as_ref())
    }

    /// Returns its first byte, or that of its key.
    pub(super) fn start(&self) -> usize {
        self.key.as_ref().map_or(self.range.start, |key| key.range.start)
    }

    fn checked(&self) -> Result<&Self, CannotEdit> {
        self.obstacle.map_or(Ok(self), Err)
    }

    fn position(&self, step: &Step) -> Result<usize, CannotEdit> {
        let name = match step {
            Step::Index(_) if self.is_mapping => return Err(CannotEdit::NoSuchPlace),
            Step::Index(index) => return Ok(*index),
            Step::Key(name) => name,
        };
        if self.keys().any(|key| key.is_merge || key.name.is_none()) {
            return Err(CannotEdit::Merged);
        }
        let mut same = self.keys().enumerate().filter(|(_, key)| key.name.as_ref() == Some(name));
        let (position, _) = same.next().ok_or(CannotEdit::NoSuchPlace)?;
        if same.next().is_some() { Err(CannotEdit::Duplicated) } else { Ok(position) }
    }
}

struct Builder {
    root: Part,
    /// The open collections, each with the key that waits for its value.
    open: Vec<(Part, Option<Key>)>,
}

impl Builder {
    fn take(&mut self, item: &Item<'_>) {
        let is_aliased = item.anchor != 0 || matches!(item.event, Event::Alias(_));
        let obstacle =
            if item.tag.is_some() { Some(CannotEdit::Tagged) } else { is_aliased.then_some(CannotEdit::Aliased) };
        let part = Part { range: item.range.clone(), is_flow: item.is_flow, obstacle, ..Part::default() };
        match &item.event {
            Event::Scalar { text, is_plain } => self.place(part, text, *is_plain),
            Event::Alias(_) => self.place(part, "", true),
            Event::SequenceStart => self.open.push((part, None)),
            Event::MappingStart => self.open.push((Part { is_mapping: true, ..part }, None)),
            Event::End => {
                let Some((mut part, _)) = self.open.pop() else { return };
                let last = part.children.last().map_or(part.range.start, |last| last.range.end);
                part.range.end = if part.is_flow { item.range.end } else { last };
                self.place(part, "", true);
            }
        }
    }

    /// Puts a finished part where it belongs. Its text counts only if it is a key.
    fn place(&mut self, part: Part, text: &str, is_plain: bool) {
        match self.open.last_mut() {
            Some((parent, key @ None)) if parent.is_mapping => {
                let name = match part.obstacle {
                    Some(_) => None,
                    None if is_plain => scalar::key_text(scalar::resolve_plain(text)).ok(),
                    None => Some(text.to_owned()),
                };
                *key = Some(Key { range: part.range, name, is_merge: text == "<<" });
            }
            Some((parent, key)) => parent.children.push(Part { key: key.take(), ..part }),
            None => self.root = part,
        }
    }
}
