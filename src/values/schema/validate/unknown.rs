//! Keys that the table does not have, and what was probably meant.

use crate::diagnostic::{Diagnostic, Sentence, code, nearest, say};
use crate::values::schema::path::join;
use crate::values::schema::shown::{clip, either};
use crate::values::schema::{Field, Fields, Kind, each, find};
use crate::yaml::{Entry, Node, slip};

/// Returns the finding for a key that none of the fields has.
pub(super) fn diagnostic(root: Fields, fields: Fields, entry: &Entry, parent: &str) -> Diagnostic {
    let path = join(parent, &entry.key);
    let place = if parent.is_empty() { Sentence::default() } else { say!(" in `{}`", parent) };
    Diagnostic::error(code::UNKNOWN_KEY, say!("unknown key `{}`{}", clip(&entry.key), place))
        .at(entry.key_location.or(entry.value.location))
        .help(help(root, fields, &entry.key))
        .path(path)
}

/// Values are for another chart if at least this many top-level keys, and more than half, resemble none of ours.
const STRANGERS: usize = 3;

/// Returns one finding for values that were written for another chart, in place of one for each of their keys.
pub(super) fn of_another_chart(root: Fields, tree: &Node) -> Option<Diagnostic> {
    let entries = tree.as_mapping()?;
    let is_strange = |entry: &&Entry| {
        find(root, &entry.key).is_none() && nearest(&entry.key, each(root).map(|field| field.name)).is_none()
    };
    let strange: Vec<&Entry> = entries.iter().filter(is_strange).collect();
    if strange.len() < STRANGERS || strange.len() * 2 <= entries.iter().count() {
        return None;
    }
    let first = strange.first()?;
    let names: Vec<String> = strange.iter().take(4).map(|entry| clip(&entry.key)).collect();
    let message = say!("these values are for another chart: `rmq` knows none of `{}`", names.join("`, `"));
    let found = Diagnostic::error(code::UNKNOWN_KEY, message).at(first.key_location.or(first.value.location));
    let help = "write values to start from with `rmq init`; `rmq lint` checks the manifests of any chart";
    Some(found.path(&first.key).help(help))
}

/// What other charts call a key of the same meaning.
const ELSEWHERE: [(&str, &str); 4] =
    [("dashboard", "console"), ("nameserver", "namesrv"), ("name-server", "namesrv"), ("auth", "acl")];

fn help(root: Fields, fields: Fields, key: &str) -> Sentence {
    if let Some(advice) = slip::advice(key) {
        return advice.into();
    }
    if let Some((above, below)) = key.split_once('.').filter(|(above, _)| find(fields, above).is_some()) {
        return say!("write `{}:`, and `{}:` indented below it", above, clip(below));
    }
    if let Some(near) = nearest(key, each(fields).map(|field| field.name)) {
        return Sentence::suggestion(near);
    }
    let meant = ELSEWHERE.iter().find(|(other, _)| other.eq_ignore_ascii_case(key));
    if let Some((_, own)) = meant.filter(|(_, own)| find(fields, own).is_some()) {
        return Sentence::suggestion(own);
    }
    let homes = homes(root, key);
    if !homes.is_empty() {
        return say!("`{}` belongs under {}", clip(key), either(&homes));
    }
    let names: Vec<&str> = each(fields).map(|field| field.name).take(12).collect();
    say!("use one of the keys that are known here, such as {}", either(&names))
}

/// The sections that have a key of this name, brokers first, at most four.
fn homes(root: Fields, key: &str) -> Vec<String> {
    let mut homes = Vec::new();
    collect(root, key, "", &mut homes);
    let (mut first, others): (Vec<_>, Vec<_>) = homes.into_iter().partition(|home| home.starts_with("broker"));
    first.extend(others);
    first.truncate(4);
    first
}

fn collect(fields: Fields, key: &str, path: &str, homes: &mut Vec<String>) {
    for Field { name, kind, .. } in each(fields) {
        if *name == key && !path.is_empty() {
            homes.push(path.to_owned());
        }
        if let Kind::Section(below) = kind {
            collect(below, key, &join(path, name), homes);
        }
    }
}
