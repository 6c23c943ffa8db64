//! A value of another type than its field, and how to write it instead.

use super::Spot;
use super::scalar::begun;
use crate::diagnostic::source::{Location, Sources};
use crate::diagnostic::{Diagnostic, Sentence, code, say};
use crate::values::schema::Kind;
use crate::values::schema::format::Format;
use crate::values::schema::shown::{clip, either};
use crate::yaml::{Node, Value, slip};

impl Kind {
    /// Returns true when a value has the type of the field; its form and range are another question.
    pub(super) fn fits(&self, value: &Value) -> bool {
        match self {
            Self::Any => true,
            Self::Switch(_) => matches!(value, Value::Bool(_)),
            Self::Number { .. } => matches!(value, Value::Int(_) | Value::Uint(_)),
            Self::Text { .. } | Self::Choice { .. } => matches!(value, Value::String(_)),
            Self::Amount { .. } => {
                matches!(value, Value::String(_) | Value::Int(_) | Value::Uint(_) | Value::Float(_))
            }
            Self::Texts(_) | Self::Rows(_) | Self::Objects(_) => matches!(value, Value::Sequence(_)),
            _ => matches!(value, Value::Mapping(_)),
        }
    }
}

/// Returns the finding.
pub(super) fn diagnostic(sources: &Sources, spot: Spot, kind: &Kind) -> Diagnostic {
    let found = spot.node.value.type_name();
    let message = say!("`{}` is {}, but {} is expected", spot.path, found, kind.expected());
    spot.at(Diagnostic::error(code::WRONG_TYPE, message)).help(help(sources, spot, kind))
}

fn help(sources: &Sources, spot: Spot, kind: &Kind) -> Sentence {
    match (&spot.node.value, kind) {
        (Value::Null, _) => "give every item of the list a value, from `[0]` on".into(),
        (Value::String(text), Kind::Number { .. }) if !spot.is_secret => match number_in(text) {
            Some(number) => say!("write `{}`", number),
            None => general(kind).into(),
        },
        (Value::Sequence(_) | Value::Mapping(_), Kind::Text { .. } | Kind::Choice { .. }) => "write one text".into(),
        (_, Kind::Choice { words, .. }) => say!("write {}", either(words)),
        (_, Kind::Text { default, format }) => text(sources, spot, *default, format),
        // A colon belongs in items such as `HOST:PORT`: what is missing is the list.
        (Value::String(text), Kind::Texts(_)) if !text.starts_with('-') => general(kind).into(),
        (Value::String(text), kind) => slip::advice(text).unwrap_or_else(|| general(kind)).into(),
        (_, kind) => general(kind).into(),
    }
}

/// Returns the only number in a text, such as one with a comma or a comment right behind it.
fn number_in(text: &str) -> Option<u64> {
    text.trim_matches(|letter: char| !letter.is_ascii_digit()).parse().ok()
}

/// Returns how to write a number or boolean as a text, if the field takes that text at all.
fn text(sources: &Sources, spot: Spot, default: Option<&str>, format: &Format) -> Sentence {
    let key = spot.path.rsplit_once('.').map_or(spot.path, |(_, key)| key);
    let written = spelling(sources, spot.node);
    match spot.node.location.and_then(|location| option(sources, location)) {
        _ if spot.is_secret => "put it in quotes".into(),
        _ if !format.accepts(&written) => {
            default.and_then(|default| begun(default, &written)).map_or_else(|| format.help.into(), Sentence::from)
        }
        Some("--set") => "use `--set-string` instead of `--set`".into(),
        _ => say!("put it in quotes: `{}: \"{}\"`", key, written),
    }
}

/// The option that a value came with, if it did not come from a file.
fn option(sources: &Sources, location: Location) -> Option<&str> {
    let name = &sources.get(location.source)?.name;
    name.starts_with("--").then(|| name.split_once('[').map_or(name.as_str(), |(option, _)| option))
}

fn general(kind: &Kind) -> &'static str {
    match kind {
        Kind::Switch(_) => "write `true` or `false`",
        Kind::Number { .. } => "write a whole number",
        Kind::Amount { .. } => "write a number with at most one suffix, such as `512Mi`",
        Kind::Texts(_) | Kind::Rows(_) | Kind::Objects(_) => {
            "write a list: one item per line, each after `- `, a dash and a space"
        }
        _ => "write a mapping: one `key: value` per line, indented below the key",
    }
}

/// The scalar as the user wrote it, since `4.90` is the number 4.9.
fn spelling(sources: &Sources, node: &Node) -> String {
    let written = node.location.and_then(|location| sources.slice(location));
    written.filter(|text| !text.contains(['"', '\\'])).map_or_else(|| "VALUE".to_owned(), clip)
}
