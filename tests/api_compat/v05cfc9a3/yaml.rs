//! The released API of `documents`, `marked`, `yaml`.

use std::borrow::Cow;
use std::fmt::Display;
use std::ops::Range;
use std::slice::{Iter, IterMut};

use rmq::cluster::Release;
use rmq::diagnostic::{Diagnostic, Diagnostics};
use rmq::documents::{CannotWrite, Document, Encoding, File, Identity, Object, Origin, ResourceList, Written};
use rmq::marked::{Markers, Stretch};
use rmq::source::{Location, SourceId, Span};
use rmq::yaml::edit::{CannotEdit, Change, Edit};
use rmq::yaml::{Chunk, Duplicates, Entry, FieldPath, Mapping, Node, SplitError, Step, Value, colon, edit, write};
use rmq::{documents, marked, yaml};
use serde::de::{DeserializeOwned, IntoDeserializer};
use serde::{Deserializer, Serialize};

use super::Common;

structs! {
    File { path: String, index: u64 }
    Identity { api_version: String, kind: String, namespace: Option<String>, name: String }
    Object<'static> { identity: Identity, path: FieldPath, node: &'static Node }
    Origin { source: Option<String>, filename: Option<String> }
    ResourceList<'static> { document: Document<'static>, node: Node }
    Chunk { whole: Span, content: Span, separated: bool }
    Entry { key: String, key_location: Option<Location>, value: Node }
    Node { value: Value, location: Option<Location> }
    SplitError { line: Span }
}

open_structs! {
    Document<'static> { source: SourceId, index: usize }
    Written<'static> { anew: Option<CannotEdit> }
}

enums! {
    CannotWrite { NotReadBack, Tab }
    Stretch { Nowhere, At { 0: Range<usize> }, Broken { 0: Range<usize> } }
    Duplicates { LastWins, Refuse }
    Step { Key { 0: String }, Index { 0: usize } }
    Value {
        Null, Bool { 0: bool }, Int { 0: i64 }, Uint { 0: u64 }, Float { 0: f64 }, String { 0: String },
        Sequence { 0: Vec<Node> }, Mapping { 0: Mapping },
    }
    CannotEdit { Unreadable, NoSuchPlace, Aliased, Merged, Tagged, Duplicated, UnusualLayout, NotReadBack }
    Change {
        Set { 0: FieldPath, 1: Node }, Insert { 0: FieldPath, 1: Node }, Remove { 0: FieldPath },
        Replace { 0: FieldPath, 1: Vec<Node> }, Follow { 0: FieldPath, 1: Vec<Node> },
    }
}

aliases! {
    Edit = (Range<usize>, String);
}

constants! {
    Origin::FILENAME: &'static str;
    CannotEdit::ALL: &'static [CannotEdit];
    CannotEdit::WORDS: &'static [&'static str];
}

functions! {
    ['a] Document::read(this: &Document<'a>) -> Result<Node, Diagnostics>;
    ['a] Document::skim(this: &Document<'a>) -> Result<Node, Diagnostics>;
    ['a] Document::whole(this: &Document<'a>) -> &'a str;
    ['a] Document::lead(this: &Document<'a>) -> &'a str;
    ['a] Document::content(this: &Document<'a>) -> &'a str;
    ['a] Document::span(this: &Document<'a>) -> Span;
    ['a] Document::location(this: &Document<'a>) -> Location;
    ['a] Document::is_separated(this: &Document<'a>) -> bool;
    Encoding::of_lines(this: Encoding) -> Encoding;
    Encoding::mark(this: Encoding) -> &'static [u8];
    Encoding::encode(this: Encoding, text: &str) -> Cow<'_, [u8]>;
    Identity::of(object: &Node) -> Identity;
    Identity::key(this: &Identity) -> String;
    Identity::is_kind(this: &Identity, group: &str, kind: &str) -> bool;
    Identity::group(this: &Identity) -> &str;
    Origin::of(document: &Document<'_>, node: &Node) -> Origin;
    Origin::template(this: &Origin) -> Option<&str>;
    Origin::chart(this: &Origin) -> Option<&str>;
    ['s, 'x] ResourceList::items(this: &'s ResourceList<'x>) -> &'s [Node];
    ['s, 'x] ResourceList::function_config(this: &'s ResourceList<'x>) -> Option<&'s Node>;
    ResourceList::place(index: usize) -> FieldPath;
    ['x] Written::content(this: &Written<'x>) -> String;
    ['x] Written::into_edits(this: Written<'x>) -> Vec<Edit>;
    documents::decode(name: &str, bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics>;
    documents::decode_any(name: &str, bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics>;
    documents::file(item: &Node) -> Option<File>;
    documents::has_settings(stream: &[u8]) -> bool;
    documents::is_bookkeeping(annotation: &str) -> bool;
    documents::is_definition(document: &str) -> bool;
    documents::is_empty(stream: &[u8]) -> bool;
    documents::is_foreign(stream: &[u8]) -> bool;
    documents::is_local(item: &Node) -> bool;
    documents::is_passable(document: &str) -> bool;
    documents::is_stand_in(character: char) -> bool;
    documents::is_without_objects(stream: &[u8]) -> bool;
    documents::objects(document: &Node) -> Vec<Object<'_>>;
    documents::resource_list(source: SourceId, stream: &str) -> Option<ResourceList<'_>>;
    ['a] documents::resource_list_of(documents: &[Document<'a>]) -> Option<ResourceList<'a>>;
    ['a] documents::rewrite(
        document: &Document<'a>, before: &Node, changes: &[Change],
    ) -> Result<Written<'a>, CannotWrite>;
    documents::searchable(bytes: &[u8]) -> Cow<'_, [u8]>;
    documents::split(source: SourceId, stream: &str) -> Result<Vec<Document<'_>>, Diagnostics>;
    documents::switched_off(text: &str) -> Option<Range<usize>>;
    documents::utf8(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics>;
    documents::with_results(stream: &str, results: Node) -> Option<String>;
    Markers::of(release: &Release) -> Markers;
    Markers::nothing_to_take_out(this: &Markers) -> Diagnostic;
    Markers::begin(this: &Markers) -> &str;
    Markers::end(this: &Markers) -> &str;
    Markers::around(this: &Markers, lines: &[String], indent: &str, line_end: &str) -> String;
    Markers::put(this: &Markers, text: &str, lines: &[String]) -> Result<String, Range<usize>>;
    Markers::take_out(this: &Markers, text: &str) -> Result<String, Range<usize>>;
    Markers::find(this: &Markers, text: &str) -> Stretch;
    marked::line_end(text: &str) -> &'static str;
    marked::lines(text: &str) -> impl Iterator<Item = (&str, Range<usize>)>;
    FieldPath::root() -> FieldPath;
    FieldPath::key(this: FieldPath, name: impl Into<String>) -> FieldPath;
    FieldPath::index(this: FieldPath, index: usize) -> FieldPath;
    FieldPath::join(this: FieldPath, below: &FieldPath) -> FieldPath;
    FieldPath::push_key(this: &mut FieldPath, name: impl Into<String>) -> ();
    FieldPath::push_index(this: &mut FieldPath, index: usize) -> ();
    FieldPath::pop(this: &mut FieldPath) -> Option<Step>;
    FieldPath::steps(this: &FieldPath) -> &[Step];
    Mapping::new() -> Mapping;
    Mapping::with_capacity(entries: usize) -> Mapping;
    ['s] Mapping::get(this: &'s Mapping, key: &str) -> Option<&'s Entry>;
    ['s] Mapping::get_mut(this: &'s mut Mapping, key: &str) -> Option<&'s mut Entry>;
    Mapping::insert(this: &mut Mapping, entry: Entry) -> ();
    Mapping::remove(this: &mut Mapping, key: &str) -> Option<Entry>;
    Mapping::iter(this: &Mapping) -> Iter<'_, Entry>;
    Mapping::iter_mut(this: &mut Mapping) -> IterMut<'_, Entry>;
    Mapping::len(this: &Mapping) -> usize;
    Mapping::is_empty(this: &Mapping) -> bool;
    Node::generated(value: impl Into<Value>) -> Node;
    Node::as_mapping(this: &Node) -> Option<&Mapping>;
    Node::as_sequence(this: &Node) -> Option<&[Node]>;
    Node::as_str(this: &Node) -> Option<&str>;
    ['s] Node::get(this: &'s Node, key: &str) -> Option<&'s Node>;
    ['s] Node::at(this: &'s Node, path: &FieldPath) -> Option<&'s Node>;
    ['s] Node::at_mut(this: &'s mut Node, path: &FieldPath) -> Option<&'s mut Node>;
    Node::is_same(this: &Node, other: &Node) -> bool;
    Value::type_name(this: &Value) -> &'static str;
    yaml::flag(text: &str) -> Option<bool>;
    yaml::is_break(found: char) -> bool;
    yaml::list(items: impl IntoIterator<Item = Value>) -> Value;
    [K: Into<String>] yaml::mapping(entries: impl IntoIterator<Item = (K, Value)>) -> Value;
    yaml::parse(source: SourceId, text: &str, span: Span, duplicates: Duplicates) -> Result<Node, Diagnostics>;
    yaml::skim(source: SourceId, text: &str, span: Span) -> Result<Node, Diagnostics>;
    yaml::split(text: &str) -> Result<Vec<Chunk>, SplitError>;
    yaml::split_diagnostic(source: SourceId, error: SplitError) -> Diagnostic;
    yaml::whole(text: &str) -> Option<i64>;
    colon::advice(text: &str) -> Option<&'static str>;
    CannotEdit::word(this: CannotEdit) -> &'static str;
    CannotEdit::parse(word: &str) -> Option<CannotEdit>;
    Change::path(this: &Change) -> &FieldPath;
    Change::below(this: &Change, place: &FieldPath) -> Change;
    Change::apply(this: &Change, node: &mut Node) -> Result<(), CannotEdit>;
    edit::apply(text: &str, edits: &[Edit]) -> String;
    edit::between(before: &Node, after: &Node) -> Vec<Change>;
    edit::edited(text: &str, changes: &[Change]) -> Result<String, CannotEdit>;
    edit::plan(text: &str, change: &Change) -> Result<Vec<Edit>, CannotEdit>;
    edit::plan_all(text: &str, before: &Node, changes: &[Change], planned: &Node) -> Result<Vec<Edit>, CannotEdit>;
    write::block(node: &Node, indent: usize) -> String;
    write::document(node: &Node) -> String;
    write::flow(node: &Node) -> String;
    write::literal(text: &str, indent: usize) -> String;
    write::push_block(out: &mut String, node: &Node, indent: usize) -> ();
    write::push_block_entry(out: &mut String, key: &str, value: &Node, indent: usize) -> ();
    write::quoted(text: &str) -> String;
    write::scalar(text: &str) -> Cow<'_, str>;
    write::with_line_ends_of(document: &str, text: String) -> String;
}

traits! {
    FieldPath: From<[&'static str; 2]>;
    Mapping: IntoIterator<Item = Entry>;
    &'static Mapping: IntoIterator<Item = &'static Entry>;
    &'static mut Mapping: IntoIterator<Item = &'static mut Entry>;
    Value: From<Mapping>;
    &'static Node: IntoDeserializer<'static>;
    &'static Node: Deserializer<'static>;
    Value: From<&'static str>;
    Value: From<String>;
    Value: From<i64>;
    Value: From<bool>;
    Value: From<Vec<Node>>;
    Object<'static>, ResourceList<'static>, Written<'static>: Common, Clone;
    FieldPath: Common, Clone, Default, Display, Ord;
    Identity: Common, Clone, Default, Display, Ord, Serialize;
    Origin: Common, Clone, Default, Eq;
    Mapping: Common, Clone, Default, PartialEq, Serialize;
    Node: Common, Clone, DeserializeOwned, PartialEq, Serialize;
    Markers, Stretch: Common, Clone, Eq;
    File: Common, Clone, Eq, Serialize;
    Step: Common, Clone, Ord;
    Entry, Change: Common, Clone, PartialEq;
    Value: Common, Clone, PartialEq, Serialize;
    Document<'static>: Common, Copy;
    Encoding: Common, Copy, Default, Eq;
    CannotEdit: Common, Copy, DeserializeOwned, Display, Ord, Serialize;
    CannotWrite: Common, Copy, Display, Eq;
    Chunk, Duplicates, SplitError: Common, Copy, Eq;
}
