//! Allocates the buffer for an input.

/// Returns an empty buffer for an input of at most `max_bytes`. `size` is `None` if it is unknown, as for a pipe.
///
/// The buffer has one spare byte, so that `read_to_end` can detect EOF without growing it.
pub(super) fn allocate(size: Option<u64>, max_bytes: u64) -> Vec<u8> {
    let expected_bytes = match size {
        Some(size) => size.min(max_bytes),
        // WebAssembly memory never shrinks, so the buffer starts empty and grows as needed.
        None if cfg!(target_family = "wasm") => 0,
        // Growing a buffer copies it, which doubles peak memory. Reserved pages cost nothing until they are written.
        None => max_bytes,
    };
    let mut buffer = Vec::new();
    // If the reservation fails, for example under `ulimit -v`, the buffer grows as needed.
    let _ = buffer.try_reserve_exact(usize::try_from(expected_bytes + 1).unwrap_or(0));
    buffer
}

#[cfg(test)]
mod tests {
    use std::io::{Read, repeat};

    use super::*;

    #[test]
    fn reading_an_input_within_the_limit_does_not_grow_the_buffer() {
        let (input_bytes, max_bytes) = (5 << 20, 8 << 20);
        for size in [Some(input_bytes), None] {
            let mut buffer = allocate(size, max_bytes);
            let capacity = buffer.capacity();
            repeat(b'a').take(input_bytes).read_to_end(&mut buffer).unwrap();
            assert_eq!((buffer.len() as u64, buffer.capacity()), (input_bytes, capacity), "{size:?}");
        }
    }

    #[test]
    fn reservation_is_capped_at_the_limit() {
        let max_bytes = 1000;
        assert_eq!(allocate(Some(u64::MAX), max_bytes).capacity() as u64, max_bytes + 1);
    }
}
