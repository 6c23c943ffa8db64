//! Parses RocketMQ's non-standard JSON.
//!
//! Its serializer does not quote numeric keys: `{"brokerAddrs":{0:"host:10911"}}`.

use anyhow::{Context, Result};
use serde::de::DeserializeOwned;

/// Parses JSON in which keys may be unquoted numbers.
pub fn read<T: DeserializeOwned>(text: &[u8]) -> Result<T> {
    let text = std::str::from_utf8(text).context("an answer is not UTF-8")?;
    let quoted = quote_numeric_keys(text);
    serde_json::from_str(&quoted).with_context(|| format!("cannot read the answer {text}"))
}

/// Quotes each number that is followed by a colon.
fn quote_numeric_keys(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' => string_literal_length(rest),
            '-' | '0'..='9' => number_length(rest),
            _ => first.len_utf8(),
        };
        let (token, after) = rest.split_at(length);
        let is_number = first == '-' || first.is_ascii_digit();
        if is_number && after.trim_start().starts_with(':') {
            out.extend(["\"", token, "\""]);
        } else {
            out.push_str(token);
        }
        rest = after;
    }
    out
}

/// Returns the length of the string literal at the start of `text`, including its quotes.
/// For an unterminated literal, returns the length of `text`.
fn string_literal_length(text: &str) -> usize {
    let mut is_escaped = false;
    for (index, character) in text.char_indices().skip(1) {
        if is_escaped {
            is_escaped = false;
        } else if character == '\\' {
            is_escaped = true;
        } else if character == '"' {
            return index + 1;
        }
    }
    text.len()
}

/// Returns the length of the number at the start of `text`.
fn number_length(text: &str) -> usize {
    let is_number = |character: char| character.is_ascii_digit() || "+-.eE".contains(character);
    text.find(|character| !is_number(character)).unwrap_or(text.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_numeric_keys_are_quoted() {
        let cases = [
            (r#"{"a":{0:"h:1",2:"h:2"}}"#, r#"{"a":{"0":"h:1","2":"h:2"}}"#),
            ("{-1 : true}", r#"{"-1" : true}"#),
            (r#"{"a":-1.5e3,"b":[1,2]}"#, r#"{"a":-1.5e3,"b":[1,2]}"#),
            (r#"{"text":"{0:1}, \"1\":2"}"#, r#"{"text":"{0:1}, \"1\":2"}"#),
            (r#"{"ü":{3:"ü"}}"#, r#"{"ü":{"3":"ü"}}"#),
            (r#"{"open"#, r#"{"open"#),
            ("", ""),
        ];
        for (text, expected) in cases {
            assert_eq!(quote_numeric_keys(text), expected);
        }
    }

    #[test]
    fn the_error_quotes_invalid_json() {
        let error = read::<serde_json::Value>(b"<html>").unwrap_err();
        assert!(format!("{error:#}").contains("<html>"), "{error:#}");
    }
}
