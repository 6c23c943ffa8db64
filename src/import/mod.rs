//! Converts the topics, consumer groups and accounts of another RocketMQ cluster to values.
//!
//! It reads what RocketMQ itself writes: the output of `mqadmin exportMetadata`, the files in the store of a broker,
//! and `plain_acl.yml`.
//!
//! **Invariants:**
//!
//! - Every input entry is imported or reported. `fields::MappingReader` reports each unconsumed entry.
//! - No account gains a permission. Permissions that the values cannot express are reduced and reported.
//! - Passwords are written only to Secrets, never to the values or to a diagnostic.

mod accounts;
mod fields;
mod groups;
mod item;
mod read;
mod reasons;
mod system;
mod topics;
mod warnings;

use std::collections::BTreeSet;

use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::macros::string_enum;
use crate::yaml::{Node, Value, list, mapping, write};
use accounts::{Accounts, RuleConverter};
use fields::MappingReader;
use groups::Groups;
use item::{Content, Item};
use reasons::Reason;
use topics::Topics;
use warnings::Warnings;

/// An importable file must have at least one of these top-level keys.
const IMPORTABLE_KEYS: [&str; 4] =
    ["topicConfigTable", "subscriptionGroupTable", "accounts", "globalWhiteRemoteAddresses"];
/// Top-level keys with version counters and timestamps, which the import ignores without a warning.
const IGNORED_METADATA_KEYS: [&str; 3] = ["dataVersion", "mappingDataVersion", "exportTime"];

string_enum! {
    /// How the values list topics, consumer groups and users.
    Form {
        /// As lists.
        List = "list",
        /// As maps by name, which merge with the maps of other files.
        Map = "map",
    }
}

/// The result of an import.
#[derive(Clone, Debug, Default)]
pub struct Imported {
    /// The imported values, as YAML.
    pub values: String,
    /// The Secrets that the values refer to, as manifests. Empty if there are no accounts.
    pub secrets: String,
}

/// Reads the files of another cluster, in any supported format. The names of the Secrets start with `release`.
///
/// # Diagnostics
///
/// - RMQ001 and RMQ008 for files that cannot be read.
/// - RMQ016 if `release` is not a valid prefix for Secret names.
/// - RMQ045 for every entry that is not imported exactly.
///
/// # Examples
/// ```
/// use rmq::{Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let topics = r#"{"topicConfigTable": {"orders": {"topicName": "orders", "readQueueNums":8,"writeQueueNums":8}}}"#;
/// let file = sources.add("topics.json", topics);
/// let imported = pipeline::import::import(&sources, &[file], "rocketmq", pipeline::import::Form::List).value.unwrap();
/// assert!(imported.values.contains("name: orders"));
/// ```
pub fn import(sources: &Sources, files: &[SourceId], release: &str, form: Form) -> Report<Imported> {
    let (mut importer, mut warnings, mut diagnostics) = (Importer::default(), Warnings::default(), Diagnostics::new());
    for file in files {
        if let Err(errors) = importer.read(sources, *file, &mut warnings) {
            diagnostics.extend(errors);
        }
    }
    if let Err(error) = accounts::check_release_name(release) {
        diagnostics.extend(error);
    }
    if diagnostics.has_errors() {
        return Report::failed(diagnostics);
    }
    let topics = importer.topics.into_values(release, &mut warnings);
    let groups = importer.groups.to_values(&mut warnings);
    let converter = RuleConverter::new(names(&topics), names(&groups), &importer.groups.blocked_groups);
    let (mut acl, secrets) = importer.accounts.into_values_and_secrets(release, converter, &mut warnings);
    let (mut topics, mut groups) = (list_or_null(topics), list_or_null(groups));
    if form == Form::Map {
        let users = if let Value::Mapping(acl) = &mut acl { acl.get_mut("users") } else { None };
        [&mut topics, &mut groups].into_iter().chain(users.map(|users| &mut users.value.value)).for_each(key_by_name);
    }
    let sections = [("topics", topics), ("groups", groups), ("acl", acl)];
    let is_empty = sections.iter().all(|(_, section)| *section == Value::Null);
    let values = if is_empty { String::new() } else { write::document(&Node::generated(mapping(sections))) };
    Report::ok(Imported { values: values + &warnings.long_lists_as_comments(), secrets })
        .prepend(warnings.to_diagnostics())
}

/// Accumulates the topics, consumer groups and ACL accounts of all input files.
#[derive(Default)]
struct Importer<'a> {
    topics: Topics,
    groups: Groups,
    accounts: Accounts,
    /// The text of each topic document read so far. It is used to detect a file that is passed twice.
    seen_documents: BTreeSet<&'a str>,
}

impl<'a> Importer<'a> {
    fn read(&mut self, sources: &'a Sources, file: SourceId, warnings: &mut Warnings) -> Result<(), Diagnostics> {
        let documents = read::parse_documents(sources, file)?;
        if !documents.iter().any(|(document, _)| IMPORTABLE_KEYS.iter().any(|key| has_key(document, key))) {
            return Err(unrecognized_file_error(sources, file).into());
        }
        for (document, text) in documents.into_iter().filter(|(document, _)| !document.is_null()) {
            let location = document.location.clone();
            // Ignore the document separator when comparing the text with that of earlier documents.
            let text = text.trim().trim_start_matches("---").trim_start();
            if has_key(&document, "topicConfigTable") && !self.seen_documents.insert(text) {
                warnings.add(Reason::RepeatedInput, &location.to_string());
            }
            let is_export = has_key(&document, "exportTime");
            let Some(mut fields) = MappingReader::open(document, &location.file, warnings) else { continue };
            for key in IGNORED_METADATA_KEYS {
                fields.take(key);
            }
            self.topics.read(&mut fields);
            self.groups.read(&mut fields, is_export);
            self.accounts.read(&mut fields);
        }
        Ok(())
    }
}

/// Returns true if the document is a mapping in which `key` has a non-null value.
fn has_key(document: &Item, key: &str) -> bool {
    let Content::Map(entries) = &document.content else { return false };
    entries.iter().any(|(name, item)| name == key && !item.is_null())
}

fn unrecognized_file_error(sources: &Sources, file: SourceId) -> Diagnostic {
    let name = sources.get(file).map_or("", |source| source.name.as_str());
    Diagnostic::error(code::WRONG_KIND, msg!("`{}` contains no topics, consumer groups or ACL users", name))
        .help("pass metadata.json from `mqadmin exportMetadata`, topics.json, subscriptionGroup.json or plain_acl.yml")
}

/// Returns the `name` of each imported topic or consumer group.
fn names(rows: &[Value]) -> Vec<&str> {
    let names = rows.iter().filter_map(|row| match row {
        Value::Mapping(row) => row.get("name")?.value.as_str(),
        _ => None,
    });
    names.collect()
}

/// Replaces a list of named entries with a map by name.
fn key_by_name(rows: &mut Value) {
    let Value::Sequence(items) = rows else { return };
    let entries = std::mem::take(items).into_iter().filter_map(|item| {
        let Value::Mapping(mut fields) = item.value else { return None };
        Some((fields.remove("name")?.value.scalar_to_string()?, fields.into()))
    });
    *rows = mapping(entries);
}

/// Returns `items` as a list, or null if `items` is empty. A key with a null value is omitted from the output.
fn list_or_null(items: Vec<Value>) -> Value {
    if items.is_empty() { Value::Null } else { list(items) }
}
