//! Reads one document into a tree of values, by the rules of Kubernetes.
//!
//! The tree is built bottom up with a stack of open collections, so no input can exhaust the machine's stack; depth,
//! repeated aliases and the text that they copy are bounded.

use std::collections::BTreeMap;
use std::ops::Range;

use super::event::{self, Event, Item};
use super::fault::Fault;
use super::limit::{Account, Cost};
use super::pairs::{self, Pairs};
use super::{DEPTH_LIMIT, Node, TOO_DEEP, Value, breaks, scalar, slip};
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code};

const COPIES: &str = "write the values out instead of using aliases";

/// What a key that stands twice in one mapping means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duplicates {
    /// The last one counts, as in Kubernetes.
    LastWins,
    /// It is an error, as is a line break of Unicode: nobody who writes the text by hand means one.
    Refuse,
}

/// Reads the document in a span of a text; locations count from the start of the whole text.
///
/// An empty document, one of comments only and an explicit `null` give a null node. What follows `...` is not read.
///
/// # Errors
///
/// `INVALID_YAML` for what Kubernetes refuses, for what its reader and ours understand differently, and for nesting
/// below 1,000 levels; `DUPLICATE_KEY` when duplicates are refused.
pub fn parse(source: SourceId, text: &str, span: Span, duplicates: Duplicates) -> Result<Node, Diagnostics> {
    read(Builder::new(source, duplicates), text, span).map_err(|fault| {
        let found = fault.diagnostic(source);
        // `– name: a` with a typographic dash is a key, so the second such item is a duplicate. Name the dash instead.
        let typed = if found.code == code::DUPLICATE_KEY { slip::named(&found, text) } else { None };
        typed.unwrap_or(found).into()
    })
}

/// Reads a document as [`parse`] does, but keeps only the scalars, `metadata` and `spec` of its objects. Every other
/// collection is left empty.
///
/// # Errors
///
/// As of [`parse`], when the last of two keys counts.
pub fn skim(source: SourceId, text: &str, span: Span) -> Result<Node, Diagnostics> {
    let builder = Builder { extent: Extent::Object, ..Builder::new(source, Duplicates::LastWins) };
    read(builder, text, span).map_err(|fault| fault.diagnostic(source).into())
}

fn read(mut builder: Builder, text: &str, span: Span) -> Result<Node, Fault> {
    let range = span.range();
    if text.get(range.clone()).is_none() {
        let end = text.len();
        return Err(Fault::new(end..end, "the text ends before the document does", "report this as a defect of `rmq`"));
    }
    if builder.duplicates == Duplicates::Refuse {
        breaks::refuse(text, range.clone())?;
    }
    let empty = Node { value: Value::Null, location: Some(builder.locate(range.start..range.start)) };
    event::read(text, range, |item| builder.take(item))?;
    Ok(builder.root.unwrap_or(empty))
}

/// Returns the finding for a separator line that Kubernetes refuses.
pub fn split_diagnostic(source: SourceId, error: super::SplitError) -> Diagnostic {
    Diagnostic::error(code::INVALID_YAML, "a line that begins with `---` goes on with text")
        .at(Location { source, span: error.line })
        .help("put the text on the next line, or indent the line if it belongs to a longer text")
}

/// A finished value with what its repetition costs.
#[derive(Clone)]
struct Built {
    node: Node,
    cost: Cost,
}

/// What is kept of a collection.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Extent {
    /// All of it.
    Whole,
    /// The fields of an object by which it is known.
    Object,
    /// A list of objects.
    Objects,
    /// Only that it is there.
    Nothing,
}

/// A collection whose end was not read yet.
struct Open {
    extent: Extent,
    anchor: usize,
    is_flow: bool,
    range: Range<usize>,
    cost: Cost,
    kind: Kind,
}

enum Kind {
    Sequence(Vec<Node>),
    Mapping(Pairs),
}

struct Builder {
    /// What is kept of the document.
    extent: Extent,
    source: SourceId,
    duplicates: Duplicates,
    stack: Vec<Open>,
    anchors: BTreeMap<usize, Built>,
    account: Account,
    root: Option<Node>,
}

impl Builder {
    fn new(source: SourceId, duplicates: Duplicates) -> Self {
        Self {
            extent: Extent::Whole,
            source,
            duplicates,
            stack: Vec::new(),
            anchors: BTreeMap::new(),
            account: Account::default(),
            root: None,
        }
    }

    fn locate(&self, range: Range<usize>) -> Location {
        Location { source: self.source, span: Span::new(range.start, range.end) }
    }

    fn take(&mut self, item: Item<'_>) -> Result<(), Fault> {
        match item.event {
            Event::Scalar { ref text, is_plain } => return self.scalar(&item, text, is_plain),
            Event::SequenceStart | Event::MappingStart => self.open(&item),
            Event::End => return self.close(item.range.end),
            Event::Alias(anchor) => return self.alias(anchor, item.range),
        }
        Ok(())
    }

    fn open(&mut self, item: &Item<'_>) {
        self.account.decode();
        let range = item.range.clone();
        // What has an anchor is kept whole: an alias may repeat it in a place that is kept.
        let extent = if item.anchor == 0 { self.next_extent() } else { Extent::Whole };
        let kind = match item.event {
            Event::MappingStart => Kind::Mapping(Pairs::new(self.source, self.duplicates, extent != Extent::Nothing)),
            _ => Kind::Sequence(Vec::new()),
        };
        self.stack.push(Open {
            extent,
            anchor: item.anchor,
            is_flow: item.is_flow,
            range,
            cost: Cost::COLLECTION,
            kind,
        });
    }

    /// Returns what is kept of a collection that begins here.
    fn next_extent(&self) -> Extent {
        let Some(open) = self.stack.last() else { return self.extent };
        match (&open.kind, open.extent) {
            (_, Extent::Whole) => Extent::Whole,
            (Kind::Mapping(pairs), _) if pairs.expects_merge() => Extent::Whole,
            (Kind::Mapping(pairs), Extent::Object) => match pairs.name() {
                Some("metadata" | "spec") => Extent::Whole,
                Some("items") => Extent::Objects,
                _ => Extent::Nothing,
            },
            (Kind::Sequence(_), Extent::Objects) => Extent::Object,
            _ => Extent::Nothing,
        }
    }

    fn close(&mut self, end: usize) -> Result<(), Fault> {
        let Some(mut open) = self.stack.pop() else { return Ok(()) };
        if open.is_flow {
            open.range.end = end;
        }
        let value = match open.kind {
            Kind::Sequence(items) => Value::Sequence(items),
            Kind::Mapping(pairs) => Value::Mapping(pairs.finish()),
        };
        self.anchor_and_place(value, open.cost, open.anchor, open.range)
    }

    fn scalar(&mut self, item: &Item<'_>, text: &str, is_plain: bool) -> Result<(), Fault> {
        let tag = item.tag.as_deref();
        let mapping = self.pairs().filter(|pairs| pairs.expects_key());
        if scalar::is_merge(text, is_plain, tag)
            && let Some(pairs) = mapping
        {
            pairs.set_merge_key();
            return Ok(());
        }
        let value = match tag {
            None if is_plain => scalar::resolve_plain(text),
            None => Value::String(text.to_owned()),
            Some(tag) => scalar::resolve_tagged(tag, text)
                .map_err(|message| Fault::new(item.range.clone(), message, "remove the tag"))?,
        };
        self.account.decode();
        let cost = Cost::scalar(&value);
        self.anchor_and_place(value, cost, item.anchor, item.range.clone())
    }

    fn alias(&mut self, anchor: usize, range: Range<usize>) -> Result<(), Fault> {
        let Some(target) = self.anchors.get(&anchor) else {
            return Err(Fault::new(range, "the alias stands inside of what it names", "write the value out"));
        };
        self.account.repeat(target.cost).map_err(|message| Fault::new(range.clone(), message, COPIES))?;
        let built = Built { node: target.node.clone(), cost: target.cost.alias() };
        let is_mapping = built.node.as_mapping().is_some();
        if !is_mapping && self.pairs().is_some_and(|pairs| pairs.expects_merge()) {
            return Err(pairs::not_a_mapping(&range));
        }
        self.place(built, range)
    }

    fn anchor_and_place(&mut self, value: Value, cost: Cost, anchor: usize, range: Range<usize>) -> Result<(), Fault> {
        let built = Built { node: Node { value, location: Some(self.locate(range.clone())) }, cost };
        if anchor != 0 {
            self.account.keep(cost).map_err(|message| Fault::new(range.clone(), message, COPIES))?;
            self.anchors.insert(anchor, built.clone());
        }
        self.place(built, range)
    }

    /// Puts a finished value where it belongs; `range` is what it takes in the open collection.
    fn place(&mut self, mut built: Built, range: Range<usize>) -> Result<(), Fault> {
        if !self.pairs().is_some_and(|pairs| pairs.expects_key()) {
            built.node.value = scalar::settle(built.node.value)
                .map_err(|message| Fault::new(range.clone(), message, "write a finite number, or put it in quotes"))?;
        }
        let Some(open) = self.stack.last_mut() else {
            self.root.get_or_insert(built.node);
            return Ok(());
        };
        if !open.is_flow {
            // A block collection has no end of its own: it covers what stands in it.
            open.range = open.range.start.min(range.start)..open.range.end.max(range.end);
        }
        open.cost.nest(built.cost);
        if open.cost.height > DEPTH_LIMIT {
            return Err(Fault::new(range, TOO_DEEP, "flatten the document"));
        }
        match &mut open.kind {
            Kind::Sequence(items) => {
                if matches!(open.extent, Extent::Whole | Extent::Objects) {
                    items.push(built.node);
                }
                Ok(())
            }
            Kind::Mapping(pairs) => pairs.take(built.node, range),
        }
    }

    /// Returns the mapping that is being read, if it is the innermost collection.
    fn pairs(&mut self) -> Option<&mut Pairs> {
        match &mut self.stack.last_mut()?.kind {
            Kind::Mapping(pairs) => Some(pairs),
            Kind::Sequence(_) => None,
        }
    }
}
