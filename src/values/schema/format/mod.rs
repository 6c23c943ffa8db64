//! Formats of string values.
//!
//! A format has a validator, a description, help for fixing an invalid value, and optionally a JSON Schema pattern.

mod address;
mod image;
mod kubernetes;
mod patch;
mod rocketmq;
mod timezone;

pub(crate) use address::SERVER_ADDRESS;
pub(crate) use address::{ADDRESS, CIDR, CLUSTER_DOMAIN, DOMAIN};
pub(crate) use image::{IMAGE, REGISTRY, REPOSITORY, Reference, TAG};
pub(crate) use kubernetes::{
    ACCESS_MODE, COMMON_LABEL_KEY, MESSAGE_SIZE, NAMESPACE, NAMESPACE_OR_ALL, POD_NAME, STORAGE_CLASS,
};
pub(crate) use kubernetes::{
    ANNOTATION_KEY, LABEL_KEY, LABEL_VALUE, NAME, QUANTITY, RESOURCE_NAME, SECRET_NAME, SIZE, TEXT, USER_LABEL_KEY,
};
pub(crate) use patch::{KIND, PATCH_OPERATION, POINTER};
pub(crate) use rocketmq::{
    ABSOLUTE_PATH, BROKER_NAME, CONFIG_KEY, CONFIG_VALUE, CONSUMER_GROUP, DURATION, GROUP_INDEX, GROUP_PATTERN,
    INTERVAL, JVM_OPTION, PEER, PORT_RANGE, RESOURCE, TOPIC, USER_NAME, VERSION, seconds,
};
pub(crate) use rocketmq::{
    DEAD_LETTER_PREFIX, ENTRY_NAME, REBUILD_ID, RELATIVE_PATH, TOPIC_RESOURCE, contains_second_option,
};
pub(crate) use timezone::TIMEZONE;

/// A validation rule for string values, with its description and help text.
#[derive(Debug)]
pub struct Format {
    /// A description of valid strings for error messages, with an article: "a DNS domain".
    pub(crate) expected: &'static str,
    /// How to write a valid value, as an imperative clause.
    pub(crate) help: &'static str,
    /// A JSON Schema pattern that matches every valid string. It may match invalid ones too.
    pub(crate) pattern: Option<&'static str>,
    /// Validates a string. The error may carry more specific help.
    pub(crate) check: fn(&str) -> Result<(), FormatError>,
}

/// The error for a string that does not match a format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FormatError {
    /// A generic error: the format's general `help` text explains the fix.
    Plain,
    /// An error with specific help: this text replaces the format's general `help`.
    Because(&'static str),
}

impl Format {
    /// Returns true if the string matches the format.
    pub(crate) fn accepts(&self, text: &str) -> bool {
        (self.check)(text).is_ok()
    }
}

/// Fails unless `is_valid` is true. The error, `FormatError::Plain`, is generic: it carries no specific help.
fn require(is_valid: bool) -> Result<(), FormatError> {
    if is_valid { Ok(()) } else { Err(FormatError::Plain) }
}

/// Returns true for an RFC 1123 label: lower-case letters, digits and inner `-`.
fn is_dns_label(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    text.len() <= 63 && text.bytes().all(is_allowed) && has_alphanumeric_ends(text)
}

/// Returns true for an RFC 1123 subdomain: DNS labels separated by dots.
fn is_dns_name(text: &str) -> bool {
    text.len() <= 253 && text.split('.').all(is_dns_label)
}

fn check_dns_name(text: &str) -> Result<(), FormatError> {
    if !is_dns_name(text) && is_dns_name(&text.to_ascii_lowercase()) {
        return Err(FormatError::Because("use lower case for the name"));
    }
    require(is_dns_name(text))
}

fn has_alphanumeric_ends(text: &str) -> bool {
    let is_alphanumeric = |byte: Option<&u8>| byte.is_some_and(u8::is_ascii_alphanumeric);
    is_alphanumeric(text.as_bytes().first()) && is_alphanumeric(text.as_bytes().last())
}

fn has_no_control_chars(text: &str) -> bool {
    !text.chars().any(char::is_control)
}

/// Returns true if `text` consists of at least one and at most `max_digits` digits.
fn is_number(text: &str, max_digits: usize) -> bool {
    (1..=max_digits).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
}
