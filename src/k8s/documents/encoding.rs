//! Decodes input bytes to text, and encodes output in the same encoding.
//!
//! UTF-16 is supported because output redirection (`>`) produces it in Windows `PowerShell`. GBK and other ASCII
//! supersets are accepted if the caller needs to interpret only the ASCII characters.
//!
//! **Invariant:** unchanged text is encoded to its original bytes. The byte order mark is not part of the text.

use std::borrow::Cow;

use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The character encoding of an input.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Encoding {
    charset: Charset,
    /// True when the bytes begin with a byte order mark.
    has_bom: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Charset {
    #[default]
    Utf8,
    /// UTF-16, little-endian.
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
    /// GBK or another ASCII superset. Each byte that is not valid UTF-8 is mapped to a private-use character.
    Unknown,
}

/// The first code point of the private-use range to which undecodable bytes are mapped.
const BYTE_PLACEHOLDER_BASE: u32 = 0x0010_FE00;

impl Encoding {
    /// Detects the encoding from the first bytes. UTF-16 is recognized by its byte order mark, or by a NUL next to each
    /// of the first two characters. UTF-8 text has neither.
    fn detect(bytes: &[u8]) -> Self {
        let (charset, has_bom) = match bytes {
            [0xef, 0xbb, 0xbf, ..] => (Charset::Utf8, true),
            // UTF-32LE is unsupported, and must not be mistaken for UTF-16LE, whose byte order mark starts the same.
            [0xff, 0xfe, 0, 0, ..] => (Charset::Utf8, false),
            [0xff, 0xfe, ..] => (Charset::Utf16Le, true),
            [0xfe, 0xff, ..] => (Charset::Utf16Be, true),
            [1..0x80, 0, 1..0x80, 0, ..] => (Charset::Utf16Le, false),
            [0, 1..0x80, 0, 1..0x80, ..] => (Charset::Utf16Be, false),
            _ => (Charset::Utf8, false),
        };
        Self { charset, has_bom }
    }

    /// Returns the encoding for input lines that are quoted in other output, such as a diff. UTF-16 becomes UTF-8, and
    /// the byte order mark is dropped.
    #[must_use]
    pub fn for_embedded_lines(self) -> Self {
        let charset = if self.charset == Charset::Unknown { Charset::Unknown } else { Charset::Utf8 };
        Self { charset, has_bom: false }
    }

    /// Returns the byte order mark, which is empty if the input had none.
    pub(crate) fn bom(self) -> &'static [u8] {
        if !self.has_bom {
            return b"";
        }
        match self.charset {
            Charset::Utf8 | Charset::Unknown => b"\xef\xbb\xbf",
            Charset::Utf16Le => b"\xff\xfe",
            Charset::Utf16Be => b"\xfe\xff",
        }
    }

    /// Encodes a chunk of output text in this encoding, without a byte order mark.
    pub fn encode(self, text: &str) -> Cow<'_, [u8]> {
        match self.charset {
            Charset::Utf8 => text.as_bytes().into(),
            Charset::Utf16Le => to_utf16(text, u16::to_le_bytes).into(),
            Charset::Utf16Be => to_utf16(text, u16::to_be_bytes).into(),
            Charset::Unknown => {
                let mut bytes = Vec::with_capacity(text.len());
                for character in text.chars() {
                    match placeholder_to_byte(character) {
                        Some(byte) => bytes.push(byte),
                        None => bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
                    }
                }
                bytes.into()
            }
        }
    }
}

/// Decodes an input and returns its encoding. `name` identifies the input in diagnostics.
///
/// # Diagnostics
///
/// `NOT_UTF8`, with the line and column of the first invalid byte.
pub fn decode(name: &str, mut bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics> {
    let encoding = Encoding::detect(&bytes);
    bytes.drain(..encoding.bom().len());
    let text = match encoding.charset {
        Charset::Utf16Le => from_utf16(name, &bytes, u16::from_le_bytes),
        Charset::Utf16Be => from_utf16(name, &bytes, u16::from_be_bytes),
        Charset::Utf8 | Charset::Unknown => String::from_utf8(bytes).map_err(|error| {
            let bytes = error.as_bytes();
            let valid_prefix = bytes.get(..error.utf8_error().valid_up_to()).unwrap_or_default();
            decode_error(name, &String::from_utf8_lossy(valid_prefix), "UTF-8", encoding_help(bytes))
        }),
    };
    let text = text?;
    match find_embedded_utf16(&text) {
        Some(offset) => Err(decode_error(name, text.get(..offset).unwrap_or_default(), "UTF-8", MIXED_ENCODING_HELP)),
        None => Ok((text, encoding)),
    }
}

/// Decodes like [`decode`], but also accepts GBK and other ASCII supersets. Bytes that are not valid UTF-8 become
/// placeholder characters, which [`Encoding::encode`] converts back.
///
/// # Diagnostics
///
/// `NOT_UTF8` for binary input, with the line and column of the first invalid byte.
pub fn decode_any(name: &str, mut bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics> {
    let encoding = Encoding::detect(&bytes);
    let is_text = |byte: &u8| *byte >= b' ' || byte.is_ascii_whitespace();
    // `decode` handles UTF-16 and valid UTF-8, and reports binary input.
    let is_other_ascii_superset =
        encoding.charset == Charset::Utf8 && std::str::from_utf8(&bytes).is_err() && bytes.iter().all(is_text);
    if !is_other_ascii_superset {
        return decode(name, bytes);
    }
    bytes.drain(..encoding.bom().len());
    let mut text = String::with_capacity(bytes.len() * 2);
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            match placeholder_to_byte(character) {
                // A character that looks like a placeholder is escaped byte by byte, so that it encodes back unchanged.
                Some(_) => text.extend(character.encode_utf8(&mut [0; 4]).bytes().map(byte_to_placeholder)),
                None => text.push(character),
            }
        }
        text.extend(chunk.invalid().iter().copied().map(byte_to_placeholder));
    }
    Ok((text, Encoding { charset: Charset::Unknown, ..encoding }))
}

/// Decodes UTF-8 or UTF-16 input and returns only the text. Use [`decode`] to also get the detected encoding.
///
/// # Diagnostics
///
/// Reports the same diagnostics as [`decode`].
pub fn utf8(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics> {
    decode(name, bytes).map(|(text, _)| text)
}

/// The help text for a file that is partly UTF-16. Appending with `>>` in `PowerShell` produces such files.
const MIXED_ENCODING_HELP: &str =
    "part of the file is UTF-16, as written by `>>` in PowerShell: recreate the file as UTF-8";

/// Returns the offset of an embedded UTF-16 section, which has a NUL after each ASCII character.
fn find_embedded_utf16(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    // Looks for two ASCII characters that are each followed by a NUL.
    let is_start = |start: &usize| matches!(bytes.get(*start..start + 4), Some([1..0x80, 0, 1..0x80, 0]));
    memchr::memchr_iter(0, bytes).filter_map(|nul| nul.checked_sub(1)).find(is_start)
}

/// Converts input in any supported encoding to bytes that can be searched for ASCII strings. Each non-ASCII UTF-16 code
/// unit becomes `0xff`, which matches no ASCII character.
pub(crate) fn searchable(bytes: &[u8]) -> Cow<'_, [u8]> {
    let encoding = Encoding::detect(bytes);
    let (units, _) = bytes.get(encoding.bom().len()..).unwrap_or_default().as_chunks();
    let ascii = |high: u8, low: u8| if high == 0 && low.is_ascii() { low } else { 0xff };
    without_nul(match encoding.charset {
        Charset::Utf8 | Charset::Unknown => bytes.into(),
        Charset::Utf16Le => units.iter().map(|[low, high]| ascii(*high, *low)).collect(),
        Charset::Utf16Be => units.iter().map(|[high, low]| ascii(*high, *low)).collect(),
    })
}

/// Removes the NULs between the characters of an embedded UTF-16 section.
fn without_nul(bytes: Cow<'_, [u8]>) -> Cow<'_, [u8]> {
    match memchr::memchr(0, &bytes) {
        Some(_) => bytes.iter().copied().filter(|byte| *byte != 0).collect(),
        None => bytes,
    }
}

/// Returns true if the character is the placeholder for an undecodable byte.
pub(crate) fn is_byte_placeholder(character: char) -> bool {
    placeholder_to_byte(character).is_some()
}

/// Returns the private-use character that represents an undecodable byte in decoded text.
fn byte_to_placeholder(byte: u8) -> char {
    char::from_u32(BYTE_PLACEHOLDER_BASE + u32::from(byte)).unwrap_or_default()
}

/// Returns the byte that a placeholder character represents.
fn placeholder_to_byte(character: char) -> Option<u8> {
    let byte = u32::from(character).checked_sub(BYTE_PLACEHOLDER_BASE)?;
    u8::try_from(byte).ok().filter(|byte| !byte.is_ascii())
}

/// Decodes UTF-16, with the byte order that `unit_from_bytes` implements. Fails for an odd number of bytes or an
/// unpaired surrogate. `name` identifies the input in the error.
fn from_utf16(name: &str, bytes: &[u8], unit_from_bytes: impl Fn([u8; 2]) -> u16) -> Result<String, Diagnostics> {
    let (units, rest) = bytes.as_chunks();
    let mut is_valid = rest.is_empty();
    let mut text = String::with_capacity(units.len());
    for decoded in char::decode_utf16(units.iter().map(|unit| unit_from_bytes(*unit))) {
        let Ok(character) = decoded else {
            // Stop at the first invalid character, so that `text` is the valid prefix for the error's position.
            is_valid = false;
            break;
        };
        text.push(character);
    }
    if is_valid {
        return Ok(text);
    }
    let help = "the file is truncated or was edited as ASCII: recreate it as UTF-8";
    Err(decode_error(name, &text, "UTF-16", help))
}

fn to_utf16(text: &str, unit_to_bytes: impl Fn(u16) -> [u8; 2]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(text.len() * 2);
    bytes.extend(text.encode_utf16().flat_map(unit_to_bytes));
    bytes
}

/// Returns the help text for undecodable input, based on the file type that its first bytes suggest.
fn encoding_help(bytes: &[u8]) -> &'static str {
    match bytes {
        [0xff, 0xfe, ..] | [0, 0, 0xfe, 0xff, ..] => "the file appears to be UTF-32: save it as UTF-8",
        [0x1f, 0x8b, ..] => "the file appears to be gzip-compressed: decompress it",
        _ => "save the file as UTF-8",
    }
}

/// Returns the error for invalid bytes that follow `valid_prefix`.
fn decode_error(name: &str, valid_prefix: &str, encoding: &str, help: &str) -> Diagnostics {
    let line = valid_prefix.matches('\n').count() + 1;
    let column = valid_prefix.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
    let message = msg!("the bytes at {} are not valid {}", format!("{name}:{line}:{column}"), encoding);
    Diagnostic::error(code::NOT_UTF8, message).help(help).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Encodes decoded text back to bytes, with its byte order mark. Returns `None` if decoding failed.
    fn reencode(decoded: Result<(String, Encoding), Diagnostics>) -> Option<Vec<u8>> {
        let (text, encoding) = decoded.ok()?;
        // Output is encoded in chunks, so encode two halves separately.
        let middle = text.char_indices().nth(text.chars().count() / 2).map_or(0, |(at, _)| at);
        let (start, end) = text.split_at(middle);
        Some([encoding.bom(), &encoding.encode(start), &encoding.encode(end)].concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(2000) })]

        #[test]
        fn decoding_and_encoding_round_trips(
            start in prop::sample::select(vec![&b""[..], b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff", b"a\0b\0", b"\0a\0b"]),
            rest in prop::collection::vec(any::<u8>(), 0..12),
            is_text in any::<bool>(),
        ) {
            // Setting bit `0x20` keeps a byte out of the control range `0x00..0x20`.
            let rest = rest.into_iter().map(|byte| if is_text { byte | 0x20 } else { byte });
            let bytes: Vec<u8> = start.iter().copied().chain(rest).collect();
            for decoded in [decode("", bytes.clone()), decode_any("", bytes.clone())] {
                prop_assert!(reencode(decoded).is_none_or(|encoded| encoded == bytes), "{bytes:?}");
            }
            // `decode_any` accepts any non-control bytes, unless their start may select another encoding.
            let has_marker = !start.is_empty() || bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff");
            prop_assert!(!is_text || has_marker || decode_any("", bytes.clone()).is_ok(), "{bytes:?}");
        }
    }
}
