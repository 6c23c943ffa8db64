//! Reports what a values file takes away from the files before it. As in Helm, a list replaces the earlier one.

use std::collections::BTreeSet;

use crate::diagnostic::{Diagnostic, Diagnostics, Message, Severity, code, msg, nearest};
use crate::values::schema::display::clip;
use crate::values::schema::path::join;
use crate::yaml::{Entry, Mapping, Node, Value};

/// Starts a comment that names a list, and the entries of earlier files that this file drops on purpose.
const DROP_MARKER: &str = "rmq:drop";
/// The number of entries that a message names. The help names all.
const MAX_NAMED_ENTRIES: usize = 8;

/// A list whose entries must not disappear unnoticed.
struct GuardedList {
    path: &'static str,
    severity: Severity,
    entries: EntryKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum EntryKind {
    Named,
    Client,
    Rebuild,
}

/// A dropped topic or consumer group stays on the brokers, so it is only a warning.
const GUARDED_LISTS: [GuardedList; 6] = [
    GuardedList { path: "acl.users", severity: Severity::Error, entries: EntryKind::Named },
    GuardedList { path: "networkPolicy.clients", severity: Severity::Error, entries: EntryKind::Client },
    GuardedList { path: "broker.rebuild", severity: Severity::Error, entries: EntryKind::Rebuild },
    GuardedList { path: "topics", severity: Severity::Warning, entries: EntryKind::Named },
    GuardedList { path: "groups", severity: Severity::Warning, entries: EntryKind::Named },
    GuardedList { path: "transientGroups", severity: Severity::Error, entries: EntryKind::Named },
];

/// Checks the values `later`, of the file with this `text`, before they are merged into `earlier`.
///
/// # Diagnostics
///
/// `ENTRIES_DROPPED`, and `IGNORED_KEY` for a `null` that removes nothing.
pub(super) fn check(earlier: &Mapping, later: &Mapping, text: &str) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    if earlier.is_empty() {
        return diagnostics;
    }
    for list in &GUARDED_LISTS {
        let Some(new) = entry_or_emptied_parent(later, list.path) else { continue };
        let old = entry_or_emptied_parent(earlier, list.path);
        match (old, &new.value.value) {
            (Some(old), Value::Sequence(_)) => diagnostics.extend(list.check_replacement(old, new, text)),
            (Some(old), Value::Mapping(_)) if old.value.as_sequence().is_some() => {
                diagnostics.extend(list.check_replacement(old, new, text));
            }
            // `empty_key_warnings` has the warning for the other lists. An explicit `null` states the intent.
            (Some(old), Value::Null) if new.value.is_omitted() && list.severity == Severity::Error => {
                diagnostics.extend(list.check_replacement(old, new, text));
            }
            (_, Value::Mapping(entries)) if list.entries != EntryKind::Rebuild => {
                let old_entries = old.and_then(|old| old.value.as_mapping());
                diagnostics.extend(entries.iter().filter_map(|new| check_merge(list.path, old_entries, new)).collect());
            }
            _ => {}
        }
    }
    diagnostics
}

/// Returns the entry at a path of one or two keys, or that of its section if the section is `null`.
fn entry_or_emptied_parent<'a>(values: &'a Mapping, path: &str) -> Option<&'a Entry> {
    let Some((section, key)) = path.split_once('.') else { return values.get(path) };
    let section = values.get(section)?;
    if section.value.value == Value::Null { Some(section) } else { section.value.as_mapping()?.get(key) }
}

impl GuardedList {
    fn check_replacement(&self, old: &Entry, new: &Entry, text: &str) -> Diagnostics {
        let kept = self.entry_names(&new.value);
        let kept: BTreeSet<&str> = kept.iter().map(|name| self.identity(name)).collect();
        let stated = stated_drops(text, self.path);
        let mut dropped = self.entry_names(&old.value);
        dropped.retain(|name| !kept.contains(self.identity(name)) && !stated.contains(name.as_str()));
        if dropped.is_empty() {
            return Diagnostics::new();
        }
        let ellipsis = (dropped.len() > MAX_NAMED_ENTRIES).then_some("…");
        let named: Vec<&str> = dropped.iter().map(String::as_str).take(MAX_NAMED_ENTRIES).chain(ellipsis).collect();
        let message =
            msg!("this file replaces `{}`, which drops entries of an earlier file: {}", self.path, named.join(", "));
        let mixes_forms = old.value.as_mapping().is_some() || new.value.as_mapping().is_some();
        let severity = if mixes_forms { Severity::Error } else { self.severity };
        let line = format!("# {DROP_MARKER} {} {}", self.path, dropped.join(" "));
        let help = if self.entries == EntryKind::Rebuild {
            msg!("to keep them, repeat them here; to drop them, add this line to this file: `{}`", line)
        } else {
            msg!(
                "to keep them, write `{}` as a map by name in every file; to drop them, add this line to this file: `{}`",
                self.path,
                line
            )
        };
        let diagnostic = Diagnostic::new(severity, code::ENTRIES_DROPPED, message).at(new.key_location).path(self.path);
        diagnostic.label(old.key_location, "these values are discarded").help(help).into()
    }

    /// Returns one word for each entry of a list or map. The values are not validated yet.
    fn entry_names(&self, node: &Node) -> Vec<String> {
        let items = node.as_sequence().into_iter().flatten().map(|item| (None, item));
        let entries = node.as_mapping().into_iter().flatten().map(|entry| (Some(&entry.key), &entry.value));
        let name = |(key, item): (Option<&String>, &Node)| match self.entries {
            _ if item.value == Value::Null => None,
            EntryKind::Named => key.cloned().or_else(|| item.get("name").unwrap_or(item).scalar_to_string()),
            EntryKind::Rebuild => item.get("from")?.scalar_to_string(),
            EntryKind::Client => Some(client_name(item)),
        };
        let words = items.chain(entries).filter_map(name).filter(|name| !name.is_empty());
        words.map(|name| name.replace(|ch: char| is_separator(ch) || ch.is_control() || ch == '`', "_")).collect()
    }

    /// Returns what two entries share if one supersedes the other. For a rebuild, that is the Pod's StatefulSet.
    fn identity<'a>(&self, name: &'a str) -> &'a str {
        name.rsplit_once('-').filter(|_| self.entries == EntryKind::Rebuild).map_or(name, |(group, _)| group)
    }
}

/// Names a client by what selects it, such as `shop+app=cart`.
fn client_name(client: &Node) -> String {
    let text = |field: &str| client.get(field).and_then(Node::scalar_to_string).filter(|text| !text.is_empty());
    let labels = |field: &str| -> BTreeSet<String> {
        let entries = client.get(field).and_then(Node::as_mapping).into_iter().flatten();
        entries.filter_map(|label| Some(format!("{}={}", label.key, label.value.scalar_to_string()?))).collect()
    };
    let namespaces = labels("namespaceLabels").into_iter().map(|label| format!("namespace:{label}"));
    let parts = text("namespace").into_iter().chain(namespaces).chain(labels("podLabels")).chain(text("cidr"));
    parts.collect::<Vec<_>>().join("+")
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || matches!(character, ',' | '，')
}

/// Returns the entries that the file's `rmq:drop` comments name for the list at `path`.
fn stated_drops<'a>(text: &'a str, path: &str) -> BTreeSet<&'a str> {
    let mut names = BTreeSet::new();
    for comment in text.lines().filter_map(|line| Some(line.split_once('#')?.1.split_once(DROP_MARKER)?.1)) {
        let mut words = comment.split(is_separator).filter(|word| !word.is_empty());
        if words.next().is_some_and(|list| list.trim_end_matches(':') == path) {
            names.extend(words);
        }
    }
    names
}

/// Checks one entry of a map that is merged into the entries `old`.
fn check_merge(list: &str, old: Option<&Mapping>, new: &Entry) -> Option<Diagnostic> {
    let warning = |code, message| Diagnostic::warning(code, message).at(new.key_location).path(join(list, &new.key));
    let Some(earlier) = old.and_then(|old| old.get(&new.key)) else {
        // A misspelt removal would leave a user's access in place.
        let is_removal = new.value.value == Value::Null && !new.value.is_omitted();
        return is_removal.then(|| {
            let names = old.into_iter().flatten().map(|entry| entry.key.as_str());
            let help = match nearest(&new.key, names) {
                Some(name) => Message::suggestion(&new.key, name),
                None => "remove this line, or pass this file after the one that has the entry".into(),
            };
            let message = msg!("`null` removes nothing: no earlier file has `{}` in `{}`", clip(&new.key), list);
            warning(code::IGNORED_KEY, message).help(help)
        });
    };
    let kept = rule_resources(new.value.get("rules")?.as_sequence()?);
    (!rule_resources(earlier.value.items("rules")).is_subset(&kept)).then(|| {
        let message = msg!("this file replaces the rules that an earlier file gives the ACL user `{}`", clip(&new.key));
        warning(code::ENTRIES_DROPPED, message)
            .label(earlier.key_location, "these values are discarded")
            .help("if these are two users, rename one; otherwise, list all rules of the user in one file")
    })
}

/// Returns the topics and groups that ACL rules name, such as `topic:orders`.
fn rule_resources(rules: &[Node]) -> BTreeSet<String> {
    let resource = |rule: &Node, kind: &str| Some(format!("{kind}:{}", rule.get(kind)?.as_str()?));
    rules.iter().flat_map(|rule| ["topic", "group"].map(|kind| resource(rule, kind))).flatten().collect()
}
