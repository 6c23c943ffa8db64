//! What another RocketMQ cluster has, as values: its topics, consumer groups and accounts.
//!
//! It reads what RocketMQ itself writes: the answer of `mqadmin exportMetadata`, the files in the store of a broker, and
//! `plain_acl.yml`.
//!
//! **Invariant:** a password goes into a Secret, and into no value and no finding.

mod accounts;
mod groups;
mod remarks;
mod topics;

use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, say};
use crate::documents;
use crate::source::{SourceId, Sources};
use crate::yaml::{Node, Value, list, mapping, write};
use accounts::Accounts;
use groups::Groups;
use remarks::Remarks;
use topics::Topics;

/// What was read, as two texts.
#[derive(Clone, Debug, Default)]
pub struct Imported {
    /// Values.
    pub values: String,
    /// The Secrets that they name, as manifests; empty where there are no accounts.
    pub secrets: String,
}

/// Reads files of another cluster, each in whatever form it has. `release` begins the names of the Secrets.
///
/// # Diagnostics
///
/// RMQ001 and RMQ008 for files that cannot be read, RMQ045 for what has no place in the values.
pub fn import(sources: &Sources, files: &[SourceId], release: &str) -> Report<Imported> {
    let (mut all, mut found) = (All::default(), Diagnostics::new());
    for file in files {
        if let Err(errors) = all.read(sources, *file) {
            found.extend(errors);
        }
    }
    if found.has_errors() {
        return Report::failed(found);
    }
    let mut remarks = Remarks::default();
    let groups = all.groups.values(&mut remarks);
    let topics = all.topics.values(&mut remarks);
    let (acl, secrets) = all.accounts.values(release, &mut remarks);
    let values = Node::generated(mapping([("topics", topics), ("groups", groups), ("acl", acl)]));
    let values = if values.as_mapping().is_some_and(|values| !values.is_empty()) {
        write::document(&values)
    } else {
        String::new()
    };
    Report::done(Imported { values, secrets }).after(remarks.findings())
}

#[derive(Default)]
struct All {
    topics: Topics,
    groups: Groups,
    accounts: Accounts,
}

impl All {
    fn read(&mut self, sources: &Sources, file: SourceId) -> Result<(), Diagnostics> {
        let mut is_known = false;
        for document in documents::split(file, sources.text(file))? {
            let node = document.read().map_err(|errors| unreadable(&errors, document.content()))?;
            for part in node.as_mapping().into_iter().flatten().filter(|part| part.value.value != Value::Null) {
                match part.key.as_str() {
                    "topicConfigTable" => self.topics.add(&part.value),
                    "subscriptionGroupTable" => self.groups.add(&part.value),
                    "accounts" => self.accounts.add(&part.value),
                    "globalWhiteRemoteAddresses" => self.accounts.open(&part.value),
                    _ => continue,
                }
                is_known = true;
            }
        }
        if is_known { Ok(()) } else { Err(unknown(sources, file).into()) }
    }
}

/// Returns the errors without their source lines, which may hold a password.
fn unreadable(errors: &Diagnostics, text: &str) -> Diagnostics {
    let is_cut = text.trim_start().starts_with('{') && !text.trim_end().ends_with('}');
    let explained = |error: &Diagnostic| {
        let error = error.clone().secret();
        if is_cut { error.help("copy the file again: it ends in the middle") } else { error }
    };
    errors.iter().map(explained).collect()
}

fn unknown(sources: &Sources, file: SourceId) -> Diagnostic {
    let name = sources.get(file).map_or("", |source| source.name.as_str());
    Diagnostic::error(code::WRONG_KIND, say!("`{}` holds neither topics nor consumer groups nor accounts", name))
        .help("give metadata.json as `mqadmin exportMetadata` writes it, topics.json, subscriptionGroup.json or plain_acl.yml")
}

/// Returns a text that stands under a key, also where it was written as a number or a boolean.
fn text(node: &Node, key: &str) -> String {
    node.get(key).and_then(Node::as_word).unwrap_or_default()
}

/// Returns a number that stands under a key, also in quotes.
fn number(node: &Node, key: &str) -> Option<i64> {
    text(node, key).parse().ok()
}

/// Returns a list, or null for an empty one, so that its key is left out.
fn list_or_null(items: Vec<Value>) -> Value {
    if items.is_empty() { Value::Null } else { list(items) }
}
