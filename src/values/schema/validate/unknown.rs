//! Reports unknown keys and suggests the intended ones.

use crate::diagnostic::{Diagnostic, Message, code, msg, nearest};
use crate::values::derived_keys::LOCAL_PROXY_HELP;
use crate::values::is_shared_key;
use crate::values::schema::display::{clip, format_alternatives};
use crate::values::schema::path::join;
use crate::values::schema::{Field, Fields, Kind, find, iter_fields};
use crate::yaml::{Entry, Node, typo};

/// Returns the diagnostic for an unknown key. `fields` are the valid fields at `parent_path`. `root_fields` are
/// searched for a section in which the key would be valid.
pub(super) fn unknown_key_error(root_fields: Fields, fields: Fields, entry: &Entry, parent_path: &str) -> Diagnostic {
    let path = join(parent_path, &entry.key);
    let suffix = if parent_path.is_empty() { Message::default() } else { msg!(" in `{}`", parent_path) };
    Diagnostic::error(code::UNKNOWN_KEY, msg!("unknown key `{}`{}", clip(&entry.key), suffix))
        .at(entry.key_location.or(entry.value.location))
        .help(unknown_key_help(root_fields, fields, parent_path, &entry.key))
        .path(path)
}

/// Values with fewer unrelated top-level keys than this are never reported as written for another Helm chart.
/// A key is unrelated if it is neither a known field nor a typo of one.
const MIN_UNRELATED_KEYS: usize = 3;

/// Returns a single diagnostic, instead of one per key, if the values were written for another Helm chart.
pub(super) fn other_chart_diagnostic(root_fields: Fields, tree: &Node) -> Option<Diagnostic> {
    const MAX_LISTED_KEYS: usize = 4;
    let entries = tree.as_mapping()?;
    let is_unrelated = |entry: &&Entry| {
        find(root_fields, &entry.key).is_none()
            && nearest(&entry.key, iter_fields(root_fields).map(|field| field.name)).is_none()
    };
    let unrelated: Vec<&Entry> = entries.iter().filter(is_unrelated).collect();
    let is_majority = unrelated.len() * 2 > entries.iter().filter(|entry| !is_shared_key(&entry.key)).count();
    if unrelated.len() < MIN_UNRELATED_KEYS || !is_majority {
        return None;
    }
    let first = unrelated.first()?;
    let names: Vec<String> = unrelated.iter().take(MAX_LISTED_KEYS).map(|entry| clip(&entry.key)).collect();
    let message = msg!("these values are for another chart: `rmq` does not recognize `{}`", names.join("`, `"));
    let diagnostic = Diagnostic::error(code::UNKNOWN_KEY, message).at(first.key_location.or(first.value.location));
    let help = "run `rmq init` to create a values file, or use `rmq lint` to check another chart's manifests";
    Some(diagnostic.path(&first.key).help(help))
}

/// Keys that other charts use, each with its equivalent in `rmq`.
const OTHER_CHART_KEY_SYNONYMS: [(&str, &str); 4] =
    [("dashboard", "console"), ("nameserver", "namesrv"), ("name-server", "namesrv"), ("auth", "acl")];

/// Returns the most specific help for a key that is not in `fields`. `root_fields` are searched for its proper section.
fn unknown_key_help(root_fields: Fields, fields: Fields, parent_path: &str, key: &str) -> Message {
    const MAX_LISTED_KEYS: usize = 12;
    if let Some(help) = known_key_help(&join(parent_path, key)) {
        return help.into();
    }
    if let Some(missing_space_help) = typo::missing_space_help(key) {
        return missing_space_help.into();
    }
    if let Some((parent, nested)) = key.split_once('.')
        && find(fields, parent).is_some()
    {
        return msg!("nest the keys: use `{}:` with `{}:` indented below it", parent, clip(nested));
    }
    if let Some(suggestion) = nearest(key, iter_fields(fields).map(|field| field.name)) {
        return Message::suggestion(key, suggestion);
    }
    let synonym = OTHER_CHART_KEY_SYNONYMS.iter().find(|(other_key, _)| other_key.eq_ignore_ascii_case(key));
    if let Some((_, equivalent)) = synonym
        && find(fields, equivalent).is_some()
    {
        return Message::suggestion(key, equivalent);
    }
    let sections = sections_with_key(root_fields, parent_path, key);
    if !sections.is_empty() {
        return msg!("`{}` belongs under {}", clip(key), format_alternatives(&sections));
    }
    let names: Vec<&str> = iter_fields(fields).map(|field| field.name).take(MAX_LISTED_KEYS).collect();
    msg!("use a supported key, such as {}", format_alternatives(&names))
}

/// Returns the help for a key that users expect, but that the values do not have.
fn known_key_help(path: &str) -> Option<&'static str> {
    Some(match path {
        "proxy.mode" | "proxy.proxyMode" | "broker.enableProxy" => LOCAL_PROXY_HELP,
        "console.namesrvAddr" | "console.namesrvAddrs" => "to list another cluster, see docs/console.md",
        "tls.mutual" | "tls.mtls" | "tls.clientAuth" => {
            "`rmq` does not support mutual TLS; authenticate clients as ACL users, as in docs/accounts.md"
        }
        "inheritGlobal" | "fullnameOverride" => {
            "only charts/rocketmq has this key; check such values with `helm template . -f FILE | rmq lint -`"
        }
        _ => return None,
    })
}

/// Returns up to four sections that have a field named `key`, broker sections first. A key of the same name in another
/// top-level section than `parent_path` means something else.
fn sections_with_key(root_fields: Fields, parent_path: &str, key: &str) -> Vec<String> {
    let mut sections = Vec::new();
    collect_sections_with_key(root_fields, key, "", &mut sections);
    let top_level = parent_path.split(['.', '[']).next();
    sections.retain(|section| parent_path.is_empty() || section.split('.').next() == top_level);
    let (broker_sections, other_sections): (Vec<_>, Vec<_>) =
        sections.into_iter().partition(|section| section.starts_with("broker"));
    broker_sections.into_iter().chain(other_sections).take(4).collect()
}

fn collect_sections_with_key(fields: Fields, key: &str, path: &str, sections: &mut Vec<String>) {
    for Field { name, kind, .. } in iter_fields(fields) {
        if *name == key && !path.is_empty() {
            sections.push(path.to_owned());
        }
        if let Kind::Section(nested) = kind {
            collect_sections_with_key(nested, key, &join(path, name), sections);
        }
    }
}
