//! From bytes to text, and back to the bytes of the same encoding.
//!
//! UTF-16 is what `>` writes in Windows `PowerShell`. GBK and others in which ASCII is ASCII are read where nothing but
//! ASCII matters.
//!
//! **Invariant:** a text that did not change is written with the bytes that came. A byte order mark is no part of it.

use std::borrow::Cow;

use crate::diagnostic::{Diagnostic, Diagnostics, code, say};

/// How a text is written in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Encoding {
    form: Form,
    /// True when the bytes begin with a byte order mark.
    is_marked: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Form {
    #[default]
    Utf8,
    /// UTF-16, the low byte first.
    Utf16Le,
    /// UTF-16, the high byte first.
    Utf16Be,
    /// GBK or another superset of ASCII: a private character stands in for each byte that is not UTF-8.
    Unknown,
}

/// What stands in for byte 0: private characters, to which no text gives a meaning.
const STAND_IN: u32 = 0x0010_FE00;

impl Encoding {
    /// Returns what the first bytes tell: no text in UTF-8 begins with a byte order mark of UTF-16, or has a NUL beside
    /// each of its first two letters.
    fn of(bytes: &[u8]) -> Self {
        let (form, is_marked) = match bytes {
            [0xef, 0xbb, 0xbf, ..] => (Form::Utf8, true),
            // UTF-32 begins like UTF-16 with a NUL.
            [0xff, 0xfe, 0, 0, ..] => (Form::Utf8, false),
            [0xff, 0xfe, ..] => (Form::Utf16Le, true),
            [0xfe, 0xff, ..] => (Form::Utf16Be, true),
            [1..0x80, 0, 1..0x80, 0, ..] => (Form::Utf16Le, false),
            [0, 1..0x80, 0, 1..0x80, ..] => (Form::Utf16Be, false),
            _ => (Form::Utf8, false),
        };
        Self { form, is_marked }
    }

    /// Returns the encoding for single lines of the text among other output, as in a diff: never UTF-16, and no mark.
    #[must_use]
    pub fn of_lines(self) -> Self {
        let form = if self.form == Form::Unknown { Form::Unknown } else { Form::Utf8 };
        Self { form, is_marked: false }
    }

    /// Returns what stands before the text.
    pub fn mark(self) -> &'static [u8] {
        match self.form {
            _ if !self.is_marked => b"",
            Form::Utf8 | Form::Unknown => b"\xef\xbb\xbf",
            Form::Utf16Le => b"\xff\xfe",
            Form::Utf16Be => b"\xfe\xff",
        }
    }

    /// Returns the bytes of a part of the text.
    pub fn encode(self, text: &str) -> Cow<'_, [u8]> {
        match self.form {
            Form::Utf8 => text.as_bytes().into(),
            Form::Utf16Le => to_utf16(text, u16::to_le_bytes).into(),
            Form::Utf16Be => to_utf16(text, u16::to_be_bytes).into(),
            Form::Unknown => {
                let mut bytes = Vec::with_capacity(text.len());
                for character in text.chars() {
                    match replaced(character) {
                        Some(byte) => bytes.push(byte),
                        None => bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
                    }
                }
                bytes.into()
            }
        }
    }
}

/// Reads the bytes of an input with this name as text, and says how it was written.
///
/// # Diagnostics
///
/// `NOT_UTF8` with the position.
pub fn decode(name: &str, mut bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics> {
    let encoding = Encoding::of(&bytes);
    bytes.drain(..encoding.mark().len());
    let text = match encoding.form {
        Form::Utf16Le => from_utf16(name, &bytes, u16::from_le_bytes),
        Form::Utf16Be => from_utf16(name, &bytes, u16::from_be_bytes),
        Form::Utf8 | Form::Unknown => String::from_utf8(bytes).map_err(|error| {
            let bytes = error.as_bytes();
            let sound = bytes.get(..error.utf8_error().valid_up_to()).unwrap_or_default();
            refused(name, &String::from_utf8_lossy(sound), "UTF-8", way_out(bytes))
        }),
    };
    let text = text?;
    match within(&text) {
        Some(at) => Err(refused(name, text.get(..at).unwrap_or_default(), "UTF-8", MIXED)),
        None => Ok((text, encoding)),
    }
}

/// Reads like [`decode`], but also takes GBK and other supersets of ASCII, whose bytes it keeps without reading them.
///
/// # Diagnostics
///
/// `NOT_UTF8` with the position, for what is no text.
pub fn decode_any(name: &str, mut bytes: Vec<u8>) -> Result<(String, Encoding), Diagnostics> {
    let encoding = Encoding::of(&bytes);
    let is_text = |byte: &u8| *byte >= b' ' || byte.is_ascii_whitespace();
    if encoding.form != Form::Utf8 || std::str::from_utf8(&bytes).is_ok() || !bytes.iter().all(is_text) {
        return decode(name, bytes);
    }
    bytes.drain(..encoding.mark().len());
    let mut text = String::with_capacity(bytes.len() * 2);
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            match replaced(character) {
                Some(_) => text.extend(character.encode_utf8(&mut [0; 4]).bytes().map(stand_in)),
                None => text.push(character),
            }
        }
        text.extend(chunk.invalid().iter().copied().map(stand_in));
    }
    Ok((text, Encoding { form: Form::Unknown, ..encoding }))
}

/// Reads the bytes of an input with this name as text.
///
/// # Diagnostics
///
/// As of [`decode`].
pub fn utf8(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics> {
    decode(name, bytes).map(|(text, _)| text)
}

/// The help for a file that is partly UTF-16, as after `>>` in `PowerShell`.
const MIXED: &str = "a part is written in UTF-16, as PowerShell appends it: write all of it again, as UTF-8";

/// Returns where a part in UTF-16 begins: it has a NUL beside each letter.
fn within(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let is_start = |start: &usize| matches!(bytes.get(*start..start + 4), Some([1..0x80, 0, 1..0x80, 0]));
    memchr::memchr_iter(0, bytes).filter_map(|nul| nul.checked_sub(1)).find(is_start)
}

/// Returns bytes in which ASCII words can be searched for, whatever the encoding.
pub fn searchable(bytes: &[u8]) -> Cow<'_, [u8]> {
    let encoding = Encoding::of(bytes);
    let (units, _) = bytes.get(encoding.mark().len()..).unwrap_or_default().as_chunks();
    let ascii = |high: u8, low: u8| if high == 0 && low.is_ascii() { low } else { 0xff };
    without_nul(match encoding.form {
        Form::Utf8 | Form::Unknown => bytes.into(),
        Form::Utf16Le => units.iter().map(|[low, high]| ascii(*high, *low)).collect(),
        Form::Utf16Be => units.iter().map(|[high, low]| ascii(*high, *low)).collect(),
    })
}

/// Removes the NULs between the letters of a part in UTF-16.
fn without_nul(bytes: Cow<'_, [u8]>) -> Cow<'_, [u8]> {
    match memchr::memchr(0, &bytes) {
        Some(_) => bytes.iter().copied().filter(|byte| *byte != 0).collect(),
        None => bytes,
    }
}

/// Returns true for a character that stands in for a byte.
pub fn is_stand_in(character: char) -> bool {
    replaced(character).is_some()
}

fn stand_in(byte: u8) -> char {
    char::from_u32(STAND_IN + u32::from(byte)).unwrap_or_default()
}

/// Returns the byte that a character stands in for.
fn replaced(character: char) -> Option<u8> {
    let byte = u32::from(character).checked_sub(STAND_IN)?;
    u8::try_from(byte).ok().filter(|byte| !byte.is_ascii())
}

fn from_utf16(name: &str, bytes: &[u8], read: impl Fn([u8; 2]) -> u16) -> Result<String, Diagnostics> {
    let (units, rest) = bytes.as_chunks();
    let mut is_sound = rest.is_empty();
    let characters = char::decode_utf16(units.iter().map(|unit| read(*unit)));
    let mut text = String::with_capacity(units.len());
    text.extend(characters.inspect(|read| is_sound &= read.is_ok()).map_while(Result::ok));
    if is_sound {
        return Ok(text);
    }
    let help = "it was cut off, or changed as if it were ASCII: write it again, as UTF-8";
    Err(refused(name, &text, "UTF-16", help))
}

fn to_utf16(text: &str, write: impl Fn(u16) -> [u8; 2]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(text.len() * 2);
    bytes.extend(text.encode_utf16().flat_map(write));
    bytes
}

fn way_out(bytes: &[u8]) -> &'static str {
    match bytes {
        [0xff, 0xfe, ..] | [0, 0, 0xfe, 0xff, ..] => "it looks like UTF-32: save it as UTF-8",
        [0x1f, 0x8b, ..] => "it looks like gzip: unpack it",
        _ => "save it as UTF-8",
    }
}

/// Returns the error for the bytes behind a text that could be read.
fn refused(name: &str, sound: &str, encoding: &str, help: &str) -> Diagnostics {
    let line = sound.matches('\n').count() + 1;
    let column = sound.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
    let message = say!("the bytes at {} are not {}", format!("{name}:{line}:{column}"), encoding);
    Diagnostic::error(code::NOT_UTF8, message).help(help).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn written(read: Result<(String, Encoding), Diagnostics>) -> Option<Vec<u8>> {
        let (text, encoding) = read.ok()?;
        // A stream is written piece by piece.
        let middle = text.char_indices().nth(text.chars().count() / 2).map_or(0, |(at, _)| at);
        let (start, end) = text.split_at(middle);
        Some([encoding.mark(), &encoding.encode(start), &encoding.encode(end)].concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(2000) })]

        #[test]
        fn what_can_be_read_is_written_with_its_bytes(
            start in prop::sample::select(vec![&b""[..], b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff", b"a\0b\0", b"\0a\0b"]),
            rest in prop::collection::vec(any::<u8>(), 0..12),
            is_text in any::<bool>(),
        ) {
            let rest = rest.into_iter().map(|byte| if is_text { byte | 0x20 } else { byte });
            let bytes: Vec<u8> = start.iter().copied().chain(rest).collect();
            for read in [decode("", bytes.clone()), decode_any("", bytes.clone())] {
                prop_assert!(written(read).is_none_or(|written| written == bytes), "{bytes:?}");
            }
            // Any letters will do where ASCII alone matters, but for two at the start that promise UTF-16.
            let is_utf16 = !start.is_empty() || bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff");
            prop_assert!(!is_text || is_utf16 || decode_any("", bytes.clone()).is_ok(), "{bytes:?}");
        }
    }
}
