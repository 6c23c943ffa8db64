//! Bounds-checked access to the guest's linear memory.

use wasi::Errno;

/// The guest's linear memory. An out-of-bounds access returns `EFAULT`.
pub(super) struct Memory<'a>(pub(super) &'a mut [u8]);

/// The size of a WASI `iovec`: a 32-bit pointer and a 32-bit length.
const IOVEC_BYTES: u32 = 8;

impl Memory<'_> {
    pub(super) fn bytes(&self, offset: u32, length: u32) -> Result<&[u8], Errno> {
        let (offset, length) = (offset as usize, length as usize);
        self.0.get(offset..).and_then(|rest| rest.get(..length)).ok_or(wasi::ERRNO_FAULT)
    }

    pub(super) fn bytes_mut(&mut self, offset: u32, length: u32) -> Result<&mut [u8], Errno> {
        let (offset, length) = (offset as usize, length as usize);
        self.0.get_mut(offset..).and_then(|rest| rest.get_mut(..length)).ok_or(wasi::ERRNO_FAULT)
    }

    pub(super) fn write(&mut self, offset: u32, bytes: &[u8]) -> Result<(), Errno> {
        let length = u32::try_from(bytes.len()).map_err(|_| wasi::ERRNO_FAULT)?;
        self.bytes_mut(offset, length)?.copy_from_slice(bytes);
        Ok(())
    }

    pub(super) fn write_u32(&mut self, offset: u32, value: u32) -> Result<(), Errno> {
        self.write(offset, &value.to_le_bytes())
    }

    /// Reads an array of `iovec`s as pairs of pointer and length.
    pub(super) fn read_iovecs(&self, offset: u32, count: u32) -> Result<Vec<(u32, u32)>, Errno> {
        let array = self.bytes(offset, count.checked_mul(IOVEC_BYTES).ok_or(wasi::ERRNO_INVAL)?)?;
        let (iovecs, _) = array.as_chunks::<{ IOVEC_BYTES as usize }>();
        let decode_pointer_and_length = |&[p0, p1, p2, p3, l0, l1, l2, l3]: &[u8; 8]| {
            let pointer = u32::from_le_bytes([p0, p1, p2, p3]);
            let length = u32::from_le_bytes([l0, l1, l2, l3]);
            (pointer, length)
        };
        Ok(iovecs.iter().map(decode_pointer_and_length).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn out_of_bounds_pointers_are_rejected() {
        let mut bytes = vec![7; 16];
        let mut memory = Memory(&mut bytes);
        for (offset, length) in [(0, 17), (16, 1), (17, 0), (u32::MAX, 1), (1, u32::MAX), (u32::MAX, u32::MAX)] {
            assert_eq!(memory.bytes(offset, length).err(), Some(wasi::ERRNO_FAULT), "{offset} {length}");
            assert_eq!(memory.bytes_mut(offset, length).err(), Some(wasi::ERRNO_FAULT), "{offset} {length}");
        }
        // In 16 bytes, the last `u32` starts at offset 12, and only two 8-byte `iovec`s fit.
        assert_eq!(memory.write_u32(13, 0), Err(wasi::ERRNO_FAULT));
        assert_eq!(memory.read_iovecs(0, 3), Err(wasi::ERRNO_FAULT));
        // This count overflows the size of the array.
        assert_eq!(memory.read_iovecs(0, u32::MAX), Err(wasi::ERRNO_INVAL));
        assert_eq!(memory.bytes(16, 0), Ok(&[][..]));
        assert_eq!(memory.write_u32(12, 1), Ok(()));
        // The pointer consists of four of the initial bytes (7). The length is the 1 that was just written.
        assert_eq!(memory.read_iovecs(8, 1), Ok(vec![(0x0707_0707, 1)]));
    }
}
