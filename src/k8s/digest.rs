//! Content hashes, for names and annotations that must change when the content does.

use sha2::{Digest, Sha256};

/// Returns the first 32 hexadecimal digits of the SHA-256 hash.
pub fn hex(bytes: &[u8]) -> String {
    let mut digits = sha256(bytes);
    digits.truncate(32);
    digits
}

/// Returns the SHA-256 of these bytes, as `sha256sum` prints it.
pub(crate) fn sha256(bytes: &[u8]) -> String {
    let digits = |byte: &u8| [byte >> 4, byte & 15].map(|digit| char::from_digit(digit.into(), 16).unwrap_or('0'));
    Sha256::digest(bytes).iter().flat_map(digits).collect()
}
