//! Resolves scalars to values by the rules of `gopkg.in/yaml.v2`, the parser that Kubernetes uses.

use base64::engine::general_purpose::{GeneralPurpose, PAD, STANDARD};
use base64::{Engine as _, alphabet};

use super::Value;
use super::number;
use crate::diagnostic::{Message, msg};

const YAML_TAG_PREFIX: &str = "tag:yaml.org,2002:";

/// The length of the longest keyword, such as `false` or `-.inf`.
const MAX_KEYWORD_LEN: usize = 5;

/// Resolves a plain (unquoted), untagged scalar.
pub(super) fn resolve_plain(text: &str) -> Value {
    resolve_non_string(text).unwrap_or_else(|| text.into())
}

/// Returns true if a plain, untagged scalar resolves to a string.
pub(super) fn resolves_to_string(text: &str) -> bool {
    resolve_non_string(text).is_none()
}

/// Resolves a plain scalar to null, a boolean or a number. Returns `None` if it is a string.
fn resolve_non_string(text: &str) -> Option<Value> {
    let keyword = if text.len() <= MAX_KEYWORD_LEN { resolve_keyword(text) } else { None };
    keyword.or_else(|| resolve_number(text))
}

fn resolve_keyword(text: &str) -> Option<Value> {
    Some(match text {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => Value::Bool(true),
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => Value::Bool(false),
        ".nan" | ".NaN" | ".NAN" => Value::Float(f64::NAN),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => Value::Float(f64::INFINITY),
        "-.inf" | "-.Inf" | "-.INF" => Value::Float(f64::NEG_INFINITY),
        _ => return None,
    })
}

/// Parses a YAML 1.1 boolean, such as `true`, `yes` or `off`.
pub fn parse_bool(text: &str) -> Option<bool> {
    match resolve_keyword(text)? {
        Value::Bool(flag) => Some(flag),
        _ => None,
    }
}

/// Parses an integer in canonical decimal form: no `+`, no leading zero, no `_`.
pub fn parse_int(text: &str) -> Option<i64> {
    text.parse().ok().filter(|number: &i64| number.to_string() == text)
}

fn resolve_number(text: &str) -> Option<Value> {
    match text.as_bytes().first()? {
        b'.' => number::parse_leading_dot(text).map(Value::Float),
        b'+' | b'-' | b'0'..=b'9' => number::parse(text),
        _ => None,
    }
}

/// Normalizes a value as Kubernetes' conversion to JSON does: integral floats become integers.
pub(super) fn normalize_float(value: Value) -> Result<Value, String> {
    match value {
        Value::Float(float) if !float.is_finite() => Err("Kubernetes does not support `.inf` or `.nan`".to_owned()),
        Value::Float(float) => Ok(number::float_to_int(float).map_or(value, Value::Int)),
        _ => Ok(value),
    }
}

/// Resolves a scalar that has an explicit tag.
pub(super) fn resolve_tagged(tag: &str, text: &str) -> Result<Value, Message> {
    let type_name = tag.strip_prefix(YAML_TAG_PREFIX).unwrap_or("");
    match type_name {
        "int" | "float" | "bool" | "null" => {
            resolve_as(type_name, text).ok_or_else(|| tag_mismatch_message(text, type_name))
        }
        "timestamp" => resolve_timestamp(text).ok_or_else(|| tag_mismatch_message(text, type_name)),
        "binary" => from_base64(text)
            .map(|bytes| Value::String(decode_utf8_lossy(&bytes)))
            .ok_or_else(|| "the `!!binary` value is not valid base64".into()),
        _ => Ok(Value::String(text.to_owned())),
    }
}

/// Returns true for the error about a scalar that does not match its tag, such as `!!int`. That error quotes the scalar.
pub(crate) fn is_tag_mismatch(message: &Message) -> bool {
    message.template() == tag_mismatch_message("", "").template()
}

fn tag_mismatch_message(text: &str, tag: &str) -> Message {
    msg!("`{}` is not a valid `!!{}`", text.escape_debug(), tag)
}

/// Resolves `text` as the type `tag`: `int`, `float`, `bool` or `null`. Returns `None` if the text has another type.
fn resolve_as(tag: &str, text: &str) -> Option<Value> {
    let resolved = resolve_non_string(text)?;
    match (tag, resolved) {
        #[expect(clippy::cast_precision_loss, reason = "`!!float` asks for it")]
        ("float", Value::Int(int)) => Some(Value::Float(int as f64)),
        ("int", value @ (Value::Int(_) | Value::Uint(_)))
        | ("float", value @ Value::Float(_))
        | ("bool", value @ Value::Bool(_))
        | ("null", value @ Value::Null) => Some(value),
        _ => None,
    }
}

/// Returns the text as a string value if it starts with a date, such as `2024-01-31`. The time is not validated.
fn resolve_timestamp(text: &str) -> Option<Value> {
    let mut parts = text.split(['-', 'T', 't', ' ']);
    let year = parts.next()?;
    let (month, day) = (parts.next()?, parts.next()?);
    let is_number = |part: &str, max_len: usize| (1..=max_len).contains(&part.len()) && part.parse::<u8>().is_ok();
    let is_date = year.len() == 4 && year.parse::<u16>().is_ok() && is_number(month, 2) && is_number(day, 2);
    is_date.then(|| Value::String(text.to_owned()))
}

/// Decodes base64 as Go does, ignoring line endings.
pub(crate) fn from_base64(text: &str) -> Option<Vec<u8>> {
    let joined: String = text.split('\n').flat_map(|line| line.split('\r')).collect();
    GeneralPurpose::new(&alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true)).decode(joined).ok()
}

/// Encodes bytes as padded base64, on one line.
pub(crate) fn to_base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

/// Decodes UTF-8 as `encoding/json` does: each invalid byte becomes one U+FFFD.
fn decode_utf8_lossy(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        for _ in chunk.invalid() {
            text.push(char::REPLACEMENT_CHARACTER);
        }
    }
    text
}

/// Returns true if the scalar is the merge key `<<`.
pub(super) fn is_merge_key(text: &str, is_plain: bool, tag: Option<&str>) -> bool {
    let tag_allows_merge = match tag {
        None => is_plain,
        // With the non-specific tag `!`, `<<` is a merge key too, quoted or not.
        Some(tag) => tag == "!" || tag.strip_prefix(YAML_TAG_PREFIX) == Some("merge"),
    };
    text == "<<" && tag_allows_merge
}

/// Converts a mapping key to a string, as Kubernetes does.
pub(super) fn key_to_string(value: Value) -> Result<String, &'static str> {
    match value {
        Value::String(text) => Ok(text),
        Value::Bool(flag) => Ok(flag.to_string()),
        Value::Int(int) => Ok(int.to_string()),
        Value::Float(float) => Ok(number::format_float_key(float)),
        Value::Null => Err("a mapping key cannot be null"),
        Value::Uint(_) => Err("a numeric mapping key exceeds the signed 64-bit range"),
        Value::Sequence(_) | Value::Mapping(_) => Err("a key cannot be a list or a mapping"),
    }
}
