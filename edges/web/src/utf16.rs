//! Converts between UTF-8 byte offsets, which `rmq` uses, and UTF-16 offsets, which JavaScript uses.

use std::ops::Range as Bytes;

use crate::response::Range;

/// An index that converts many offsets in one text without rescanning it.
#[derive(Debug)]
pub(crate) struct Utf16Index<'a> {
    text: &'a str,
    /// Pairs of byte offset and UTF-16 offset, at regular intervals from the start of the text.
    checkpoints: Vec<(usize, usize)>,
}

/// The approximate distance in bytes between two checkpoints, the positions whose UTF-16 offset [`Utf16Index`] stores.
const CHECKPOINT_BYTES: usize = 1024;

impl<'a> Utf16Index<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        let mut checkpoints = Vec::with_capacity(text.len() / CHECKPOINT_BYTES + 1);
        let mut utf16_offset = 0;
        for (byte_offset, character) in text.char_indices() {
            // Store a checkpoint at the first character of each block of `CHECKPOINT_BYTES`.
            if byte_offset >= checkpoints.len() * CHECKPOINT_BYTES {
                checkpoints.push((byte_offset, utf16_offset));
            }
            utf16_offset += character.len_utf16();
        }
        Self { text, checkpoints }
    }

    /// Converts a byte range to a UTF-16 range.
    pub(crate) fn range(&self, bytes: &Bytes<usize>) -> Range {
        Range { from: self.utf16_offset(bytes.start), to: self.utf16_offset(bytes.end) }
    }

    /// Converts a byte offset to UTF-16. Clamps the offset to the text, and rounds it down to a character boundary.
    pub(crate) fn utf16_offset(&self, byte_offset: usize) -> usize {
        // Start at the last checkpoint at or before the offset, and count the UTF-16 code units from there.
        let next = self.checkpoints.partition_point(|(checkpoint, _)| *checkpoint <= byte_offset);
        let checkpoint = next.checked_sub(1).and_then(|last| self.checkpoints.get(last));
        let (start_byte, start_units) = checkpoint.copied().unwrap_or_default();
        let rest = self.text.get(start_byte..).unwrap_or_default();
        let ends_before = |(index, character): &(usize, char)| start_byte + index + character.len_utf8() <= byte_offset;
        let characters = rest.char_indices().take_while(ends_before);
        start_units + characters.map(|(_, character)| character.len_utf16()).sum::<usize>()
    }
}

/// Converts a UTF-16 offset to bytes. Clamps the offset to the text, and rounds it down to a character boundary.
#[cfg(any(feature = "later", test))]
pub(crate) fn byte_offset(text: &str, utf16_offset: usize) -> usize {
    let mut units = 0;
    for (byte_offset, character) in text.char_indices() {
        units += character.len_utf16();
        if units > utf16_offset {
            return byte_offset;
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_offset_of_mixed_text_round_trips() {
        let text: String = ["plain, ", "中文：", "🚀", "é\r\n"].concat().repeat(400);
        let index = Utf16Index::new(&text);
        let mut expected = 0;
        for (at, character) in text.char_indices() {
            assert_eq!(index.utf16_offset(at), expected, "byte {at}");
            assert_eq!(byte_offset(&text, expected), at, "unit {expected}");
            for inside in 1..character.len_utf8() {
                assert_eq!(index.utf16_offset(at + inside), expected, "inside of {character}");
            }
            expected += character.len_utf16();
        }
        assert_eq!((index.utf16_offset(text.len()), index.utf16_offset(text.len() + 9)), (expected, expected));
        assert_eq!((byte_offset(&text, expected), byte_offset(&text, expected + 9)), (text.len(), text.len()));
    }

    #[test]
    fn every_offset_of_empty_text_is_zero() {
        assert_eq!(
            (
                Utf16Index::new("").utf16_offset(0),
                Utf16Index::new("").utf16_offset(3),
                byte_offset("", 0),
                byte_offset("", 3)
            ),
            (0, 0, 0, 0)
        );
    }
}
