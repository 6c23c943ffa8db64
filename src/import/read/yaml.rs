//! YAML as RocketMQ reads it with `SnakeYAML`.
//!
//! The parser in `crate::yaml` follows Kubernetes, which is wrong for `plain_acl.yml` in three ways. It converts
//! `01234567` to a number, it drops duplicated keys, and it lets `<<` override the keys before it.

use std::collections::{BTreeMap, BTreeSet};

use granit_parser::{Event, Parser, ScalarStyle, Tag};

use crate::import::item::{Content, FileLine, Item};

/// The anchor ID that the parser gives to a node without an anchor.
const NO_ANCHOR: usize = 0;

/// Parses a YAML document. `crate::yaml` must have accepted it first, which bounds its nesting and aliases.
///
/// `crate::yaml` stops checking at a `...` line, so any content after that line is returned as an opaque item.
pub(super) fn parse_documents(text: &str, start: &FileLine) -> Vec<Item> {
    let options = granit_parser::options! { emit_comments: false, flow_nesting_limit: 1000, block_nesting_limit: 1000 };
    let mut builder = TreeBuilder::default();
    let mut location = start.clone();
    for parsed in Parser::new_from_str_with_options(text, options) {
        let mut is_accepted = false;
        if let Ok((event, span)) = parsed {
            location.line = start.line + span.start.line().saturating_sub(1);
            is_accepted = builder.handle_event(event, location.clone());
        }
        if !is_accepted {
            return builder.root.into_iter().chain([Item { location, content: Content::Opaque }]).collect();
        }
    }
    builder.root.into_iter().collect()
}

/// Builds an `Item` tree from the events of the YAML parser.
#[derive(Default)]
struct TreeBuilder {
    /// The unfinished collections: anchor, location and children. A mapping's children alternate key and value.
    open_collections: Vec<(usize, FileLine, Vec<Item>)>,
    anchors: BTreeMap<usize, Item>,
    root: Option<Item>,
}

impl TreeBuilder {
    /// Adds a parser event to the tree. Returns false if the event starts a second document, which is not read.
    fn handle_event(&mut self, event: Event<'_>, location: FileLine) -> bool {
        match event {
            Event::Scalar { .. } | Event::SequenceStart { .. } | Event::MappingStart { .. } if self.root.is_some() => {
                return false;
            }
            Event::Scalar { value, style, anchor_id, tag, .. } => {
                self.add(anchor_id, location, resolve_scalar(&value, style, tag.as_deref()));
            }
            Event::SequenceStart { anchor_id, .. } | Event::MappingStart { anchor_id, .. } => {
                self.open_collections.push((anchor_id, location, Vec::new()));
            }
            Event::SequenceEnd { .. } => self.close_collection(Content::List),
            Event::MappingEnd { .. } => self.close_collection(build_mapping),
            Event::Alias { anchor_id, .. } => {
                let content = self.anchors.get(&anchor_id).map_or(Content::Opaque, |item| item.content.clone());
                self.add(NO_ANCHOR, location, content);
            }
            // The other events, such as the start and end of the document, add no node.
            _ => {}
        }
        true
    }

    /// Finishes the innermost open collection. `content` builds the list or mapping from its children.
    fn close_collection(&mut self, content: fn(Vec<Item>) -> Content) {
        if let Some((anchor, location, children)) = self.open_collections.pop() {
            self.add(anchor, location, content(children));
        }
    }

    /// Adds a finished item to the innermost open collection, or makes it the root.
    fn add(&mut self, anchor: usize, location: FileLine, content: Content) {
        let item = Item { location, content };
        if anchor != NO_ANCHOR {
            self.anchors.insert(anchor, item.clone());
        }
        match self.open_collections.last_mut() {
            Some((_, _, children)) => children.push(item),
            None => self.root = Some(item),
        }
    }
}

/// Classifies a scalar by its YAML tag, or by its quoting if it has no tag. An unknown tag makes it opaque.
fn resolve_scalar(text: &str, style: ScalarStyle, tag: Option<&Tag>) -> Content {
    let Some((handle, suffix)) = tag.map(Tag::parts) else {
        return if matches!(style, ScalarStyle::Plain { .. }) {
            Content::unquoted(text)
        } else {
            Content::Quoted(text.to_owned())
        };
    };
    match format!("{handle}{suffix}").strip_prefix("tag:yaml.org,2002:") {
        Some("str") => Content::Quoted(text.to_owned()),
        Some("int" | "float" | "bool" | "null") => Content::unquoted(text),
        _ => Content::Opaque,
    }
}

/// Builds a mapping from alternating keys and values, and resolves `<<` merge keys.
/// An explicit key overrides a merged one, and an earlier merge overrides a later one.
fn build_mapping(children: Vec<Item>) -> Content {
    let (mut entries, mut merged) = (Vec::new(), Vec::new());
    let mut children = children.into_iter();
    while let (Some(key), Some(value)) = (children.next(), children.next()) {
        let is_merge_key = matches!(&key.content, Content::Plain(text) if text == "<<");
        if !is_merge_key {
            let name = key.text().unwrap_or_default().to_owned();
            entries.push((name, Item { location: key.location, content: value.content }));
            continue;
        }
        match value.content {
            Content::List(items) => merged.extend(items.into_iter().map(|item| item.content)),
            content => merged.push(content),
        }
    }
    let mut defined_keys = BTreeSet::new();
    // The number of leading `entries` whose keys are already in `defined_keys`.
    let mut recorded_count = 0;
    for content in merged {
        let Content::Map(inherited) = content else { return Content::Opaque };
        defined_keys.extend(entries.iter().skip(recorded_count).map(|(key, _)| key.clone()));
        recorded_count = entries.len();
        entries.extend(inherited.into_iter().filter(|(key, _)| !defined_keys.contains(key)));
    }
    Content::Map(entries)
}
