//! Allocates the buffer for an input. For a large input, page faults cost more than reading and scanning it.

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
    // Mapping pages in advance wastes memory, unless the input is known to fill the buffer.
    #[cfg(target_os = "linux")]
    if size.is_some() {
        const HUGE_PAGE_BYTES: usize = 2 << 20;
        /// The largest regular page size of the supported architectures.
        const PAGE_BYTES: usize = 64 << 10;
        advise(&mut buffer, libc::MADV_HUGEPAGE, HUGE_PAGE_BYTES);
        advise(&mut buffer, libc::MADV_POPULATE_WRITE, PAGE_BYTES);
    }
    buffer
}

/// Calls `madvise` for the whole pages of size `page_bytes` in the spare capacity of `buffer`.
/// A kernel that does not support the advice rejects it, which only costs time.
#[cfg(target_os = "linux")]
#[expect(unsafe_code, reason = "the standard library has no madvise")]
fn advise(buffer: &mut Vec<u8>, advice: libc::c_int, page_bytes: usize) {
    let spare = buffer.spare_capacity_mut();
    let aligned_start = spare.as_ptr().align_offset(page_bytes);
    let aligned = spare.get_mut(aligned_start..).unwrap_or_default();
    let length = aligned.len() / page_bytes * page_bytes;
    if length > 0 {
        // SAFETY: the range is inside the buffer's allocation, and holds no initialised data.
        unsafe { libc::madvise(aligned.as_mut_ptr().cast(), length, advice) };
    }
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
