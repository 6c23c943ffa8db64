//! Decodes input as UTF-8, or as UTF-16 if it has a byte order mark. Output is always UTF-8.

use std::borrow::Cow;

use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The text of an input, without its byte order mark.
pub(crate) struct Decoded<'a> {
    /// Has U+FFFD in place of invalid bytes, so it must not be written back unless [`Self::check`] passes.
    pub(crate) text: Cow<'a, str>,
    encoding: &'static str,
    is_malformed: bool,
}

impl<'a> Decoded<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        let (text, encoding, is_malformed) = encoding_rs::UTF_8.decode(bytes);
        Self { text, encoding: encoding.name(), is_malformed }
    }

    /// Returns the offset of the first NUL. UTF-16 without a byte order mark is valid UTF-8, but has many.
    pub(crate) fn find_nul(&self) -> Option<usize> {
        memchr::memchr(0, self.text.as_bytes())
    }

    /// Fails with the position of the first invalid byte or NUL. `name` identifies the input.
    pub(crate) fn check(&self, name: &str) -> Result<(), Diagnostics> {
        let (offset, help) = match self.find_nul() {
            Some(offset) => (
                offset,
                "a NUL indicates a binary file, or UTF-16 as `>>` in PowerShell appends it: recreate the file as UTF-8",
            ),
            None if self.is_malformed => (self.text.find('\u{fffd}').unwrap_or(0), "save the file as UTF-8"),
            None => return Ok(()),
        };
        let before = self.text.get(..offset).unwrap_or_default();
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
        let message = msg!("the bytes at {} are not valid {}", format!("{name}:{line}:{column}"), self.encoding);
        Err(Diagnostic::error(code::NOT_UTF8, message).help(help).into())
    }
}

/// Returns the text of an input if it passes [`Decoded::check`], or if `may_be_lossy` accepts it.
pub(crate) fn decode(
    name: &str,
    mut bytes: Vec<u8>,
    may_be_lossy: impl Fn(&str) -> bool,
) -> Result<String, Diagnostics> {
    let decoded = Decoded::new(&bytes);
    if let Err(error) = decoded.check(name)
        && (decoded.find_nul().is_some() || !may_be_lossy(&decoded.text))
    {
        return Err(error);
    }
    Ok(match decoded.text {
        Cow::Owned(text) => text,
        // Reuse the buffer, because a copy would double the memory that a large input needs.
        Cow::Borrowed(text) => {
            bytes.drain(..bytes.len() - text.len());
            String::from_utf8(bytes).unwrap_or_default()
        }
    })
}

/// Decodes values, manifests or a RocketMQ config file. Java reads such a file in any encoding, often with GBK comments.
pub(crate) fn decode_input(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics> {
    decode(name, bytes, |text| crate::load::kind::is_config(name, text))
}
