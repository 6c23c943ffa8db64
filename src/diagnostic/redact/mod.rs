//! What in a text is secret: by the name before it, or by its own form.
//!
//! Whatever shows a text of the user asks here first: values, findings, source windows, reports, diffs. Only the text
//! itself is looked at, so the answer also holds for what cannot be read.
//!
//! **Invariant:** where the end of a secret is not sure, it reaches to the end of the text.

mod form;
mod named;
mod public;
pub(crate) mod words;

use std::ops::Range;

use serde::de::IgnoredAny;

pub(crate) use public::{is_free_text, is_public_field, is_public_map};

/// What stands in the place of a secret.
pub const MASK: &str = "********";

/// What the name of a secret holds, in lower case and without separators.
///
/// The last three do not look secret, but RocketMQ and Kubernetes keep secrets there.
const WORDS: [&str; 12] = [
    "password",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "accesskey",
    "privatekey",
    "apikey",
    "initauthenticationuser",
    "metricsgrpcexporterheader",
    "stringdata",
];

/// Names that are secret as a whole, or after a separator: `DB_PASS`.
const LAST_WORDS: [&str; 3] = ["pass", "pwd", "authorization"];

/// Endings of names that hold one of these words but only refer to a Secret or a file.
const REFERENCES: [&str; 11] = [
    "secretname",
    "secretref",
    "secretkeyref",
    "existingsecret",
    "pullsecret",
    "pullsecrets",
    "serviceaccounttoken",
    "namespace",
    "seconds",
    "file",
    "path",
];

/// Kinds of text: how much of it a name makes secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Text {
    /// A single value: only a separator makes a secret of what stands behind a name.
    Value,
    /// Lines of a file: `value:` is that of a variable whose name says nothing, and a blank is a separator too.
    Lines,
}

/// Returns true when the name of a key, a variable or an option says that its value is secret.
pub fn is_name(name: &str) -> bool {
    let plain = plain(name);
    let last = name.rsplit(['_', '-', '.']).next().unwrap_or_default();
    LAST_WORDS.iter().any(|word| last.eq_ignore_ascii_case(word))
        || WORDS.iter().any(|word| plain.contains(word)) && !REFERENCES.iter().any(|end| plain.ends_with(end))
}

/// Returns true when a mapping below this name is not secret as a whole: `secret: {secretName: a}` of a volume.
pub fn is_group(name: &str) -> bool {
    let plain = plain(name);
    ["secret", "secrets", "token", "tokens"].iter().any(|end| plain.ends_with(end))
}

fn plain(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Returns the places of all secrets in a text, in order.
pub fn places(text: &str, kind: Text) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(word) = next_word(text, from) {
        let secret = form::place(text, &word).or_else(|| named::place(text, &word, kind));
        from = word.end;
        if let Some(secret) = secret.filter(|secret| !secret.is_empty()) {
            from = from.max(secret.end);
            found.push(secret);
        }
    }
    found
}

/// Returns the next letters that may be a name or a secret.
fn next_word(text: &str, from: usize) -> Option<Range<usize>> {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '-' | '.');
    let start = from + text.get(from..)?.find(is_part)?;
    let rest = text.get(start..)?;
    Some(start..start + rest.find(|letter| !is_part(letter)).unwrap_or(rest.len()))
}

/// Returns a text with the mask in the place of each secret.
pub fn hide(text: &str, kind: Text) -> String {
    // In broken JSON the end of a value is unknown, so everything behind the first secret is dropped.
    let is_broken = text.trim_start().starts_with('{') && serde_json::from_str::<IgnoredAny>(text).is_err();
    let mut shown = String::new();
    let mut from = 0;
    for secret in places(text, kind) {
        shown.push_str(text.get(from..secret.start).unwrap_or_default());
        shown.push_str(MASK);
        from = secret.end;
        if is_broken {
            return shown;
        }
    }
    shown + text.get(from..).unwrap_or_default()
}

/// Returns a message without the secrets in what it quotes: all that stands between backticks.
pub fn hide_in_quotes(message: &str) -> String {
    if !message.contains('`') {
        return message.to_owned();
    }
    let parts = message.split('`').enumerate();
    let shown = parts.map(|(at, part)| if at % 2 == 0 { part.to_owned() } else { hide(part, Text::Value) });
    shown.collect::<Vec<_>>().join("`")
}

#[cfg(test)]
mod tests;
