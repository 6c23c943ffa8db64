//! Converts the topics, consumer groups and accounts of another RocketMQ cluster to values.
//!
//! It reads what RocketMQ itself writes: the output of `mqadmin exportMetadata`, the files in the store of a broker, and
//! `plain_acl.yml`.
//!
//! **Invariants:**
//!
//! - Every input entry is kept or reported. `fields::Fields` reports each entry that no code has taken.
//! - No account gains a permission. Permissions that the values cannot express are reduced and reported.
//! - A password goes into a Secret, and into no value and no finding.

mod accounts;
mod fields;
mod groups;
mod item;
mod read;
mod reasons;
mod remarks;
mod system;
mod topics;

use std::collections::BTreeSet;

use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, say};
use crate::yaml::{Node, Value, list, mapping, write};
use accounts::Accounts;
use fields::Fields;
use groups::Groups;
use item::{Item, Shape};
use reasons::Reason;
use remarks::Remarks;
use topics::Topics;

/// A file must have one of these top-level keys.
const SECTIONS: [&str; 4] = ["topicConfigTable", "subscriptionGroupTable", "accounts", "globalWhiteRemoteAddresses"];
/// Top-level keys that configure nothing.
const BOOKKEEPING: [&str; 3] = ["dataVersion", "mappingDataVersion", "exportTime"];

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
/// RMQ001 and RMQ008 for files that cannot be read, RMQ016 if `release` cannot start the name of a Secret, and RMQ045 for
/// every entry that is not imported exactly.
pub fn import(sources: &Sources, files: &[SourceId], release: &str) -> Report<Imported> {
    let (mut all, mut remarks, mut found) = (All::default(), Remarks::default(), Diagnostics::new());
    for file in files {
        if let Err(errors) = all.read(sources, *file, &mut remarks) {
            found.extend(errors);
        }
    }
    if let Err(error) = accounts::check_release(release) {
        found.extend(error);
    }
    if found.has_errors() {
        return Report::failed(found);
    }
    let topics = all.topics.values(release, &mut remarks);
    let groups = all.groups.values(&mut remarks);
    let (acl, secrets) = all.accounts.values(release, [names(&topics), names(&groups)], &mut remarks);
    let sections = [("topics", list_or_null(topics)), ("groups", list_or_null(groups)), ("acl", acl)];
    let is_empty = sections.iter().all(|(_, section)| *section == Value::Null);
    let values = if is_empty { String::new() } else { write::document(&Node::generated(mapping(sections))) };
    Report::done(Imported { values: values + &remarks.comments(), secrets }).after(remarks.findings())
}

#[derive(Default)]
struct All<'a> {
    topics: Topics,
    groups: Groups,
    accounts: Accounts,
    /// The text of each document that has topics.
    seen: BTreeSet<&'a str>,
}

impl<'a> All<'a> {
    fn read(&mut self, sources: &'a Sources, file: SourceId, remarks: &mut Remarks) -> Result<(), Diagnostics> {
        let documents = read::documents(sources, file)?;
        if !documents.iter().any(|(document, _)| SECTIONS.iter().any(|key| has(document, key))) {
            return Err(unknown(sources, file).into());
        }
        for (document, text) in documents.into_iter().filter(|(document, _)| !document.is_null()) {
            let place = document.place.clone();
            let text = text.trim().trim_start_matches("---").trim_start();
            if has(&document, "topicConfigTable") && !self.seen.insert(text) {
                remarks.add(Reason::RepeatedInput, &place.to_string());
            }
            let is_export = has(&document, "exportTime");
            let Some(mut fields) = Fields::open(document, &place.file, remarks) else { continue };
            for key in BOOKKEEPING {
                fields.take(key);
            }
            self.topics.read(&mut fields);
            self.groups.read(&mut fields, is_export);
            self.accounts.read(&mut fields);
        }
        Ok(())
    }
}

fn has(document: &Item, key: &str) -> bool {
    matches!(&document.shape, Shape::Map(entries) if entries.iter().any(|(name, item)| name == key && !item.is_null()))
}

fn unknown(sources: &Sources, file: SourceId) -> Diagnostic {
    let name = sources.get(file).map_or("", |source| source.name.as_str());
    Diagnostic::error(code::WRONG_KIND, say!("`{}` holds neither topics nor consumer groups nor accounts", name))
        .help("give metadata.json as `mqadmin exportMetadata` writes it, topics.json, subscriptionGroup.json or plain_acl.yml")
}

/// Returns the `name` of each imported topic or consumer group.
fn names(rows: &[Value]) -> Vec<&str> {
    let names = rows.iter().filter_map(|row| match row {
        Value::Mapping(row) => row.get("name")?.value.as_str(),
        _ => None,
    });
    names.collect()
}

/// Returns a list, or null for an empty one, so that its key is left out.
fn list_or_null(items: Vec<Value>) -> Value {
    if items.is_empty() { Value::Null } else { list(items) }
}
