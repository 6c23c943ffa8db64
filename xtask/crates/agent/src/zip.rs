//! A minimal ZIP writer. Its output depends only on the names, contents and order of the entries.

use anyhow::Result;

const LOCAL_HEADER: &[u8] = b"PK\x03\x04";
const CENTRAL_HEADER: &[u8] = b"PK\x01\x02";
const END_OF_DIRECTORY: &[u8] = b"PK\x05\x06";

/// ZIP 2.0, the first version with deflate.
const VERSION: u16 = 20;
const UTF8_NAMES: u16 = 1 << 11;
const BEST_COMPRESSION: u8 = 10;
const MIDNIGHT: u16 = 0;
/// 1980-02-01 in MS-DOS format. Java treats the earliest date, 1980-01-01, as a special value.
const DATE: u16 = (2 << 5) | 1;

/// How entries are compressed. The values are those of the ZIP format.
#[derive(Clone, Copy)]
pub enum Method {
    /// Uncompressed.
    Stored = 0,
    /// Each entry is compressed separately.
    Deflated = 8,
}

/// Returns an archive of these names and contents, without directory entries or file attributes.
pub fn archive(entries: &[(String, Vec<u8>)], method: Method) -> Result<Vec<u8>> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, contents) in entries {
        let compressed = match method {
            Method::Stored => contents.clone(),
            Method::Deflated => miniz_oxide::deflate::compress_to_vec(contents, BEST_COMPRESSION),
        };
        let header = shared_header(name, method, contents, &compressed)?;
        let offset = u32::try_from(archive.len())?.to_le_bytes();
        archive.extend([LOCAL_HEADER, &header, name.as_bytes(), &compressed].concat());
        // The zeros are the comment length, the disk number and the file attributes.
        directory
            .extend([CENTRAL_HEADER, &VERSION.to_le_bytes(), &header, &[0; 10], &offset, name.as_bytes()].concat());
    }
    let count = u16::try_from(entries.len())?.to_le_bytes();
    let size = u32::try_from(directory.len())?.to_le_bytes();
    let offset = u32::try_from(archive.len())?.to_le_bytes();
    // The zeros are two disk numbers and the comment length.
    archive.extend([&directory, END_OF_DIRECTORY, &[0; 4], &count, &count, &size, &offset, &[0; 2]].concat());
    Ok(archive)
}

/// Returns the fields that the local header and the central directory both contain.
fn shared_header(name: &str, method: Method, contents: &[u8], compressed: &[u8]) -> Result<Vec<u8>> {
    let format = [VERSION, UTF8_NAMES, method as u16, MIDNIGHT, DATE];
    let data = [crc32fast::hash(contents), compressed.len().try_into()?, contents.len().try_into()?];
    let name_and_extra_lengths = [u16::try_from(name.len())?, 0];
    let mut header = format.map(u16::to_le_bytes).concat();
    header.extend(data.map(u32::to_le_bytes).concat());
    header.extend(name_and_extra_lengths.map(u16::to_le_bytes).concat());
    Ok(header)
}
