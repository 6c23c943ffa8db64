//! The additions to `k8s`, `yaml`.

use std::borrow::Cow;
use std::ops::Range;

use rmq::diagnostic::source::{SourceId, Sources};
use rmq::diagnostic::{Diagnostics, Report};
use rmq::k8s::documents::{
    CannotWrite, Document, EditedDocument, Encoding, File, Identity, Object, Origin, ResourceList,
};
use rmq::k8s::patch::Patch;
use rmq::k8s::schema::Fragment;
use rmq::k8s::{digest, documents, patch, schema};
use rmq::yaml;
use rmq::yaml::edit::{CannotEdit, Change};
use rmq::yaml::{FieldPath, Node, edit};

constants! {
    Fragment::NAMES: &'static [&'static str];
    CannotEdit::NAMES: &'static [&'static str];
}

functions! {
    digest::hex(bytes: &[u8]) -> String;
    ['a] Document::full_text(this: &Document<'a>) -> &'a str;
    ['a] Document::separator(this: &Document<'a>) -> &'a str;
    Encoding::for_embedded_lines(this: Encoding) -> Encoding;
    Encoding::bom(this: Encoding) -> &'static [u8];
    Identity::from_object(object: &Node) -> Identity;
    Origin::from_document(document: &Document<'_>, node: &Node) -> Origin;
    ResourceList::item_path(index: usize) -> FieldPath;
    documents::add_pasted(sources: &mut Sources, name: impl Into<String>, text: String) -> (SourceId, Diagnostics);
    documents::can_pass_through(document: &str) -> bool;
    documents::decode(name: &str, bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics>;
    documents::decode_any(name: &str, bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics>;
    documents::disabled_template_comment(text: &str) -> Option<Range<usize>>;
    documents::file(item: &Node) -> Option<File>;
    documents::is_byte_placeholder(character: char) -> bool;
    documents::is_crd(document: &str) -> bool;
    documents::is_empty(stream: &[u8]) -> bool;
    documents::is_internal_annotation(annotation: &str) -> bool;
    documents::is_local_config(item: &Node) -> bool;
    documents::is_unrelated(stream: &[u8]) -> bool;
    documents::is_without_objects(stream: &[u8]) -> bool;
    documents::may_contain_config_file(stream: &[u8]) -> bool;
    documents::objects(document: &Node) -> Vec<Object<'_>>;
    documents::resource_list(source: SourceId, stream: &str) -> Option<ResourceList<'_>>;
    ['a] documents::resource_list_of(documents: &[Document<'a>]) -> Option<ResourceList<'a>>;
    ['a] documents::rewrite(
        document: &Document<'a>, before: &Node, changes: &[Change],
    ) -> Result<EditedDocument<'a>, CannotWrite>;
    documents::searchable(bytes: &[u8]) -> Cow<'_, [u8]>;
    documents::split(source: SourceId, stream: &str) -> Result<Vec<Document<'_>>, Diagnostics>;
    documents::utf8(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics>;
    documents::with_results(stream: &str, results: Node) -> Option<String>;
    patch::read(list: Option<&Node>) -> Report<Vec<Patch>>;
    Fragment::as_str(this: Fragment) -> &'static str;
    schema::check(object: &Node) -> Diagnostics;
    schema::check_fragment(node: &Node, fragment: Fragment, path: &str) -> Diagnostics;
    schema::knows(api_version: &str, kind: &str) -> bool;
    CannotEdit::as_str(this: CannotEdit) -> &'static str;
    Change::with_prefix(this: &Change, prefix: &FieldPath) -> Change;
    edit::apply_changes(text: &str, changes: &[Change]) -> Result<String, CannotEdit>;
    edit::diff(before: &Node, after: &Node) -> Vec<Change>;
    yaml::parse_bool(text: &str) -> Option<bool>;
    yaml::parse_int(text: &str) -> Option<i64>;
}
