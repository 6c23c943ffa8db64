//! Reports values of the wrong type, with help on how to write them.

use super::FieldValue;
use super::scalar::suggest_default;
use crate::diagnostic::source::{Location, Sources};
use crate::diagnostic::{Diagnostic, Message, code, msg};
use crate::values::schema::Kind;
use crate::values::schema::display::{clip, format_alternatives};
use crate::values::schema::format::Format;
use crate::yaml::{Node, Value, typo};

impl Kind {
    /// Returns true if the value has the field's type. Format and range are checked separately.
    pub(super) fn matches_type(&self, value: &Value) -> bool {
        match self {
            Self::Any => true,
            Self::Switch(_) | Self::OptionalSwitch => matches!(value, Value::Bool(_)),
            Self::Number { .. } => matches!(value, Value::Int(_) | Value::Uint(_)),
            Self::Text { .. } | Self::Choice { .. } => matches!(value, Value::String(_)),
            Self::Amount { .. } => {
                matches!(value, Value::String(_) | Value::Int(_) | Value::Uint(_) | Value::Float(_))
            }
            Self::Texts(_) | Self::Rows(_) | Self::Objects(_) => matches!(value, Value::Sequence(_)),
            Self::Named { .. } | Self::Names(_) => matches!(value, Value::Sequence(_) | Value::Mapping(_)),
            _ => matches!(value, Value::Mapping(_)),
        }
    }
}

/// Returns the diagnostic for a value of the wrong type.
pub(super) fn wrong_type_error(sources: &Sources, target: FieldValue, kind: &Kind) -> Diagnostic {
    let actual = target.node.value.type_name();
    let message = msg!("`{}` is {}, but {} is expected", target.path, actual, kind.expected());
    target.attach_location(Diagnostic::error(code::WRONG_TYPE, message)).help(wrong_type_help(sources, target, kind))
}

fn wrong_type_help(sources: &Sources, target: FieldValue, kind: &Kind) -> Message {
    match (&target.node.value, kind) {
        // Only list items are reported as null: `--set a[2]=x` fills the skipped indexes with nulls.
        (Value::Null, _) => "set every list item, starting at index `[0]`".into(),
        (Value::String(text), Kind::Number { min, max, .. }) if !target.is_secret => match extract_number(text) {
            Some(number) if (i128::from(*min)..=i128::from(*max)).contains(&i128::from(number)) => {
                msg!("use `{}`", number)
            }
            _ => general_help(kind).into(),
        },
        (Value::Mapping(_), _) if target.path.starts_with("external.loadBalancer.annotations") => {
            "for one Service, use `external.loadBalancer.services.SERVICE.annotations`".into()
        }
        (Value::Sequence(_) | Value::Mapping(_), Kind::Text { .. } | Kind::Choice { .. }) => {
            "use a single string".into()
        }
        (_, Kind::Choice { words: choices, .. }) => msg!("use {}", format_alternatives(choices)),
        (_, Kind::Text { default, format }) => string_help(sources, target, *default, format),
        // A list item such as `HOST:PORT` contains a colon. Suggest list syntax, not a space after the colon.
        (Value::String(text), Kind::Texts(_)) if !text.starts_with('-') => general_help(kind).into(),
        (Value::String(text), kind) => typo::missing_space_help(text).unwrap_or_else(|| general_help(kind)).into(),
        (_, kind) => general_help(kind).into(),
    }
}

/// Extracts a number from among stray punctuation or a comment, as in `2,` or `2#two`. A sign, a unit or a factor is
/// part of the meaning, so `10k` and `6000/min` give `None`.
fn extract_number(text: &str) -> Option<u64> {
    text.split('#').next()?.trim_matches(|ch: char| ch.is_whitespace() || ",;，；'\"`“”‘’".contains(ch)).parse().ok()
}

/// Returns help for a number or boolean in a string field. Quoting is suggested only if the result would be valid.
fn string_help(sources: &Sources, target: FieldValue, default: Option<&str>, format: &Format) -> Message {
    if target.is_secret {
        return "quote the value".into();
    }
    let literal = source_text(sources, target.node);
    if !format.accepts(&literal) {
        return match default.and_then(|default| suggest_default(default, &literal)) {
            Some(suggestion) => Message::from(suggestion),
            None => format.help.into(),
        };
    }
    let cli_option = target.node.location.and_then(|location| originating_cli_option(sources, location));
    if cli_option == Some("--set") {
        return "use `--set-string` instead of `--set`".into();
    }
    let key = target.path.rsplit_once('.').map_or(target.path, |(_, key)| key);
    msg!("quote the value: `{}: \"{}\"`", key, literal)
}

/// Returns the command-line option that supplied a value, or `None` if it came from a file. The source of an option
/// has a name such as `--set[0]`, which yields `--set`.
fn originating_cli_option(sources: &Sources, location: Location) -> Option<&str> {
    let name = &sources.get(location.source)?.name;
    if name.starts_with("--") { name.split('[').next() } else { None }
}

fn general_help(kind: &Kind) -> &'static str {
    match kind {
        Kind::Switch(_) | Kind::OptionalSwitch => "use `true` or `false`",
        Kind::Number { .. } => "use an integer",
        Kind::Amount { .. } => "use a number with an optional suffix, such as `512Mi`",
        Kind::Texts(_) | Kind::Names(_) | Kind::Rows(_) | Kind::Named { .. } | Kind::Objects(_) => {
            "use a list: one item per line, each starting with `- `"
        }
        _ => "use a mapping: one `key: value` per line, indented below the parent key",
    }
}

/// Returns a scalar as written in the source. The parsed value may differ: `4.90` parses as 4.9. Returns the
/// placeholder `VALUE` if the text is unavailable or would need escaping in double quotes.
fn source_text(sources: &Sources, node: &Node) -> String {
    let literal = node.location.and_then(|location| sources.slice(location));
    literal.filter(|text| !text.contains(['"', '\\'])).map_or_else(|| "VALUE".to_owned(), clip)
}
