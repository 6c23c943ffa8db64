//! Parses one document into a tree of values, as Kubernetes does.
//!
//! The tree is built bottom-up with an explicit stack, so no input can overflow the call stack. Nesting depth, alias
//! expansion and the bytes that aliases copy are limited.

use std::collections::BTreeMap;
use std::ops::Range;

use super::error::ParseError;
use super::event::{self, Event, SpannedEvent};
use super::limit::{self, AliasBudget, CopyCost};
use super::mapping_builder::{self, MappingBuilder};
use super::{MAX_DEPTH, Node, TOO_DEEP_MESSAGE, Value, breaks, comma, scalar, typo};
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code};

const ALIAS_LIMIT_HELP: &str = "inline the values instead of using aliases";

/// How to handle duplicate keys in a mapping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duplicates {
    /// The last value wins, as in Kubernetes.
    LastWins,
    /// Reject duplicate keys. Unicode line breaks are errors too: they are never intended in a hand-written file.
    Refuse,
}

/// Parses the document in `span`. Locations are relative to the start of `text`.
///
/// An empty document, a comment-only document and an explicit `null` all yield a null node. Text after `...` is
/// ignored.
///
/// # Errors
///
/// Returns `INVALID_YAML` for input that Kubernetes rejects or interprets differently from this parser, and for nesting
/// deeper than 1,000 levels. Returns `DUPLICATE_KEY` for a duplicate key under [`Duplicates::Refuse`].
pub fn parse(source: SourceId, text: &str, span: Span, duplicates: Duplicates) -> Result<Node, Diagnostics> {
    let tree = build_tree(Builder::new(source, duplicates), text, span).map_err(|error| {
        let diagnostic = error.into_diagnostic(source);
        // With a typographic dash, `– name: a` parses as a mapping entry instead of a list item. A second such line
        // then causes a duplicate key error. Report the dash instead.
        let typo = if diagnostic.code == code::DUPLICATE_KEY {
            typo::as_lookalike_diagnostic(&diagnostic, text)
        } else {
            None
        };
        typo.unwrap_or(diagnostic)
    })?;
    if duplicates == Duplicates::Refuse
        && let Some(entry) = comma::find(&tree, text)
    {
        return Err(comma::error(code::INVALID_YAML, entry).into());
    }
    Ok(tree)
}

/// Parses a document like [`parse`], but keeps only the scalar fields, `metadata` and `spec` of each object. All other
/// collections are left empty.
///
/// # Errors
///
/// Fails like [`parse`] with [`Duplicates::LastWins`], but accepts any number of values.
pub(crate) fn skim(source: SourceId, text: &str, span: Span) -> Result<Node, Diagnostics> {
    let builder = Builder { limits_values: false, ..Builder::for_skim(source) };
    build_tree(builder, text, span).map_err(|error| error.into_diagnostic(source).into())
}

/// Like [`skim`], but refuses a document that has too many values for [`parse`].
pub(crate) fn skim_within_limit(source: SourceId, text: &str, span: Span) -> Result<Node, Diagnostics> {
    build_tree(Builder::for_skim(source), text, span).map_err(|error| error.into_diagnostic(source).into())
}

fn build_tree(mut builder: Builder, text: &str, span: Span) -> Result<Node, ParseError> {
    let range = span.range();
    if text.get(range.clone()).is_none() {
        let end = text.len();
        return Err(ParseError::new(end..end, "unexpected end of input", "report this as a bug in `rmq`"));
    }
    if builder.duplicates == Duplicates::Refuse {
        breaks::reject_unicode_breaks(text, range.clone())?;
    }
    let empty = Node { value: Value::Null, location: Some(builder.locate(range.start..range.start)) };
    let end = range.end;
    event::read(text, range, |spanned| {
        if builder.limits_values {
            builder.check_value_count(&spanned, text.as_bytes().get(spanned.range.start..end).unwrap_or_default())?;
        }
        builder.handle_event(spanned)
    })?;
    Ok(builder.root.unwrap_or(empty))
}

/// Returns the diagnostic for a document separator that Kubernetes rejects.
pub(crate) fn split_diagnostic(source: SourceId, error: super::SplitError) -> Diagnostic {
    Diagnostic::error(code::INVALID_YAML, "unexpected text after the document separator `---`")
        .at(Location { source, span: error.line })
        .help("move the text to the next line, or indent the line if it is part of a multi-line string")
}

/// A completed node, with the cost of copying it for an alias.
#[derive(Clone)]
struct CompletedNode {
    node: Node,
    cost: CopyCost,
}

/// How much of a collection the parser keeps. `skim` discards most collections.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StoredContent {
    /// Keep the entire collection.
    All,
    /// Keep the scalar fields, `metadata`, `spec` and `items` of a Kubernetes object.
    Object,
    /// Keep every item of a list, but only the fields that `Object` keeps.
    Objects,
    /// Discard the contents, leaving an empty collection of the same type.
    Empty,
}

/// A collection whose end has not been parsed yet.
struct OpenCollection {
    stored_content: StoredContent,
    /// The anchor ID, or 0 if the collection has no anchor.
    anchor: usize,
    is_flow: bool,
    range: Range<usize>,
    cost: CopyCost,
    kind: Collection,
}

/// The children that have been parsed so far in an unfinished list or mapping.
enum Collection {
    Sequence(Vec<Node>),
    Mapping(MappingBuilder),
}

/// Builds a tree of values from parser events.
struct Builder {
    /// How much of the root collection is stored.
    stored_content: StoredContent,
    limits_values: bool,
    source: SourceId,
    duplicates: Duplicates,
    stack: Vec<OpenCollection>,
    /// The anchored values, by anchor ID.
    anchors: BTreeMap<usize, CompletedNode>,
    budget: AliasBudget,
    root: Option<Node>,
}

impl Builder {
    fn new(source: SourceId, duplicates: Duplicates) -> Self {
        Self {
            stored_content: StoredContent::All,
            limits_values: true,
            source,
            duplicates,
            stack: Vec::new(),
            anchors: BTreeMap::new(),
            budget: AliasBudget::default(),
            root: None,
        }
    }

    fn for_skim(source: SourceId) -> Self {
        Self { stored_content: StoredContent::Object, ..Self::new(source, Duplicates::LastWins) }
    }

    fn locate(&self, range: Range<usize>) -> Location {
        Location { source: self.source, span: Span::new(range.start, range.end) }
    }

    /// Fails if the document has too many values. `rest` is its text from this event on.
    fn check_value_count(&self, spanned: &SpannedEvent<'_>, rest: &[u8]) -> Result<(), ParseError> {
        let opens_outermost_flow = spanned.is_flow
            && matches!(spanned.event, Event::SequenceStart | Event::MappingStart)
            && !self.stack.last().is_some_and(|parent| parent.is_flow);
        if self.budget.has_too_many_values() || (opens_outermost_flow && limit::has_too_many_entries(rest)) {
            let message = "the document has more than 10,000,000 values";
            let help = "split the document; Kubernetes stores no object this large";
            return Err(ParseError::new(spanned.range.clone(), message, help));
        }
        Ok(())
    }

    fn handle_event(&mut self, spanned: SpannedEvent<'_>) -> Result<(), ParseError> {
        match spanned.event {
            Event::Scalar { ref text, is_plain } => self.handle_scalar(&spanned, text, is_plain),
            Event::SequenceStart | Event::MappingStart => {
                self.open_collection(&spanned);
                Ok(())
            }
            Event::End => self.close_collection(spanned.range.end),
            Event::Alias(anchor) => self.handle_alias(anchor, spanned.range),
        }
    }

    fn open_collection(&mut self, spanned: &SpannedEvent<'_>) {
        self.budget.count_value();
        let range = spanned.range.clone();
        // Store anchored collections in full, because an alias may refer to them from a field that is stored.
        let has_anchor = spanned.anchor != 0;
        let stored_content = if has_anchor { StoredContent::All } else { self.next_stored_content() };
        let kind = match spanned.event {
            Event::MappingStart => Collection::Mapping(MappingBuilder::new(
                self.source,
                self.duplicates,
                stored_content != StoredContent::Empty,
            )),
            _ => Collection::Sequence(Vec::new()),
        };
        self.stack.push(OpenCollection {
            stored_content,
            anchor: spanned.anchor,
            is_flow: spanned.is_flow,
            range,
            cost: CopyCost::COLLECTION,
            kind,
        });
    }

    /// Returns how much to store of the collection that starts next.
    fn next_stored_content(&self) -> StoredContent {
        let Some(open) = self.stack.last() else { return self.stored_content };
        match (&open.kind, open.stored_content) {
            (_, StoredContent::All) => StoredContent::All,
            (Collection::Mapping(mapping), _) if mapping.expects_merge() => StoredContent::All,
            (Collection::Mapping(mapping), StoredContent::Object) => match mapping.pending_key() {
                Some("metadata" | "spec") => StoredContent::All,
                Some("items") => StoredContent::Objects,
                _ => StoredContent::Empty,
            },
            (Collection::Sequence(_), StoredContent::Objects) => StoredContent::Object,
            _ => StoredContent::Empty,
        }
    }

    fn close_collection(&mut self, end: usize) -> Result<(), ParseError> {
        let Some(mut open) = self.stack.pop() else { return Ok(()) };
        if open.is_flow {
            open.range.end = end;
        }
        let value = match open.kind {
            Collection::Sequence(mut items) => {
                items.shrink_to_fit();
                Value::Sequence(items)
            }
            Collection::Mapping(mapping) => Value::Mapping(mapping.finish()),
        };
        self.anchor_and_attach(value, open.cost, open.anchor, open.range)
    }

    fn handle_scalar(&mut self, spanned: &SpannedEvent<'_>, text: &str, is_plain: bool) -> Result<(), ParseError> {
        let tag = spanned.tag.as_deref();
        let awaiting_key = self.current_mapping().filter(|mapping| mapping.expects_key());
        if scalar::is_merge_key(text, is_plain, tag)
            && let Some(mapping) = awaiting_key
        {
            mapping.set_merge_key();
            return Ok(());
        }
        let value = match tag {
            None if is_plain => scalar::resolve_plain(text),
            None => Value::String(text.to_owned()),
            Some(tag) => scalar::resolve_tagged(tag, text)
                .map_err(|message| ParseError::new(spanned.range.clone(), message, "remove the tag"))?,
        };
        self.budget.count_value();
        let cost = CopyCost::for_scalar(&value);
        self.anchor_and_attach(value, cost, spanned.anchor, spanned.range.clone())
    }

    fn handle_alias(&mut self, anchor: usize, range: Range<usize>) -> Result<(), ParseError> {
        // The parser rejects undefined anchors, so a missing one belongs to a collection that is still open.
        let Some(target) = self.anchors.get(&anchor) else {
            return Err(ParseError::new(
                range,
                "the alias is inside the value that it refers to",
                "replace the alias with a value",
            ));
        };
        self.budget
            .count_alias(target.cost)
            .map_err(|message| ParseError::new(range.clone(), message, ALIAS_LIMIT_HELP))?;
        let completed = CompletedNode { node: target.node.clone(), cost: target.cost.for_alias() };
        let is_mapping = completed.node.as_mapping().is_some();
        if !is_mapping && self.current_mapping().is_some_and(|mapping| mapping.expects_merge()) {
            return Err(mapping_builder::invalid_merge_error(&range));
        }
        self.attach(completed, range)
    }

    /// Attaches a value to the open collection. Unless `anchor` is 0, also stores a copy for aliases of that anchor.
    fn anchor_and_attach(
        &mut self,
        value: Value,
        cost: CopyCost,
        anchor: usize,
        range: Range<usize>,
    ) -> Result<(), ParseError> {
        let completed = CompletedNode { node: Node { value, location: Some(self.locate(range.clone())) }, cost };
        if anchor != 0 {
            self.budget
                .count_anchor(cost)
                .map_err(|message| ParseError::new(range.clone(), message, ALIAS_LIMIT_HELP))?;
            self.anchors.insert(anchor, completed.clone());
        }
        self.attach(completed, range)
    }

    /// Attaches a completed node to the open collection. `range` is where the node, or its alias, appears in the text.
    fn attach(&mut self, mut completed: CompletedNode, range: Range<usize>) -> Result<(), ParseError> {
        // Only values are normalized, such as `1.0` to `1`. Keys follow other rules when they become strings.
        let is_key = self.current_mapping().is_some_and(|mapping| mapping.expects_key());
        if !is_key {
            completed.node.value = scalar::normalize_float(completed.node.value).map_err(|message| {
                ParseError::new(range.clone(), message, "use a finite number, or quote the value")
            })?;
        }
        let Some(open) = self.stack.last_mut() else {
            self.root.get_or_insert(completed.node);
            return Ok(());
        };
        if !open.is_flow {
            // A block collection has no closing delimiter, so its range spans its children.
            open.range = open.range.start.min(range.start)..open.range.end.max(range.end);
        }
        open.cost.add_child(completed.cost);
        if open.cost.depth > MAX_DEPTH {
            return Err(ParseError::new(range, TOO_DEEP_MESSAGE, "flatten the document"));
        }
        match &mut open.kind {
            Collection::Sequence(items) => {
                if matches!(open.stored_content, StoredContent::All | StoredContent::Objects) {
                    items.push(completed.node);
                }
                Ok(())
            }
            Collection::Mapping(mapping) => mapping.push(completed.node, range),
        }
    }

    /// Returns the innermost open collection, if it is a mapping.
    fn current_mapping(&mut self) -> Option<&mut MappingBuilder> {
        match &mut self.stack.last_mut()?.kind {
            Collection::Mapping(mapping) => Some(mapping),
            Collection::Sequence(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::source::Sources;

    #[test]
    fn a_document_may_have_ten_million_values() {
        let text = "- a\n- b\n";
        let source = Sources::default().add("list.yaml", text);
        for (earlier_values, is_accepted) in [(9_999_997, true), (9_999_998, false)] {
            let mut builder = Builder::new(source, Duplicates::LastWins);
            for _ in 0..earlier_values {
                builder.budget.count_value();
            }
            assert_eq!(build_tree(builder, text, Span::new(0, text.len())).is_ok(), is_accepted);
        }
    }

    #[test]
    fn a_flow_list_past_the_limit_is_refused_at_its_start() {
        let text = format!("x: [{}1]", "1,".repeat(10_000_001));
        let source = Sources::default().add("list.yaml", "");
        let refusal = build_tree(Builder::for_skim(source), &text, Span::new(0, text.len())).unwrap_err();
        let refusal = refusal.into_diagnostic(source);
        assert_eq!(refusal.message.as_str(), "the document has more than 10,000,000 values");
        assert_eq!(refusal.location.unwrap().span.range().start, "x: ".len());
    }
}
