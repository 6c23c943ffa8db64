//! Content hashes, for names and annotations that must change when the content does.

use sha2::{Digest, Sha256};

/// Returns the first 32 hexadecimal digits of the SHA-256 hash.
pub(crate) fn hex(bytes: &[u8]) -> String {
    let hex_digit = |nibble: u8| char::from_digit(nibble.into(), 16).unwrap_or('0');
    Sha256::digest(bytes).iter().take(16).flat_map(|byte: &u8| [byte >> 4, byte & 0x0f]).map(hex_digit).collect()
}
